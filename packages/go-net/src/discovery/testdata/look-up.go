// Reads a JSON list of questions, and prints for each what Go's resolver finds: records, "missing" or "failed".
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"sync"
)

type question struct{ Type, Name string }

func lookUp(asked question) (found []string, err error) {
	resolver, background := &net.Resolver{PreferGo: true}, context.Background()
	switch asked.Type {
	case "PTR":
		return resolver.LookupAddr(background, asked.Name)
	case "SRV":
		_, records, err := resolver.LookupSRV(background, "", "", asked.Name)
		for _, record := range records {
			found = append(found, fmt.Sprint(record.Port, " ", record.Target))
		}
		return found, err
	}
	return resolver.LookupHost(background, asked.Name)
}

func main() {
	var questions []question
	if err := json.NewDecoder(os.Stdin).Decode(&questions); err != nil {
		panic(err)
	}
	results := make([]string, len(questions))
	var all sync.WaitGroup
	for index, asked := range questions {
		all.Add(1)
		go func(index int, asked question) {
			defer all.Done()
			found, err := lookUp(asked)
			var failure *net.DNSError
			if err == nil {
				results[index] = strings.TrimSuffix(strings.Join(found, ","), ".")
			} else if errors.As(err, &failure) && failure.IsNotFound {
				results[index] = "missing"
			} else {
				results[index] = "failed"
			}
		}(index, asked)
	}
	all.Wait()
	json.NewEncoder(os.Stdout).Encode(results)
}
