// Reads a JSON list of URLs, and prints for each what a Go program makes of it as the URL of a member, or null.
package main

import (
	"crypto/tls"
	"encoding/json"
	"errors"
	"net"
	"net/url"
	"os"
	"strconv"
	"strings"
)

// sentName is the server name that arrives in a handshake with the host.
func sentName(host string) (name string) {
	if host == "" {
		return ""
	}
	near, far := net.Pipe()
	defer far.Close()
	client := &tls.Config{ServerName: host, CurvePreferences: []tls.CurveID{tls.X25519}}
	go tls.Client(near, client).Handshake()
	tls.Server(far, &tls.Config{GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		name = hello.ServerName
		near.Close()
		return nil, errors.New("seen enough")
	}}).Handshake()
	return name
}

func read(given string, names map[string]string) map[string]any {
	parsed, err := url.Parse(strings.TrimSpace(given))
	if err != nil {
		return nil
	}
	if parsed.Scheme == "unix" || parsed.Scheme == "unixs" {
		return map[string]any{"text": parsed.String(), "socketPath": parsed.Opaque + parsed.Host + parsed.Path}
	}
	host, digits, err := net.SplitHostPort(parsed.Host)
	if err != nil || parsed.Path != "" || (parsed.Scheme != "http" && parsed.Scheme != "https") {
		return nil
	}
	port, _ := strconv.ParseFloat(digits, 64)
	if _, isKnown := names[host]; !isKnown {
		names[host] = sentName(host)
	}
	return map[string]any{"text": parsed.String(), "host": host, "port": min(port, 65536), "serverName": names[host]}
}

func main() {
	var urls []string
	if err := json.NewDecoder(os.Stdin).Decode(&urls); err != nil {
		panic(err)
	}
	names := map[string]string{}
	results := make([]map[string]any, len(urls))
	for index, given := range urls {
		results[index] = read(given, names)
	}
	json.NewEncoder(os.Stdout).Encode(results)
}
