// Cliffs runs many small workloads against an etcd-compatible server and records what each costs the server.
//
//	go run . -bin PROGRAM -dir EMPTY_FOLDER [-only CASES] [-scale N] -json FILE
//
// Every case starts its own members on loopback addresses, and consists of steps. The main figure of a step is the
// members' CPU time per operation, which depends little on what else the machine does. A run at -scale 1 and one at
// -scale 10 show how that cost grows with size. It runs on Linux only.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

var (
	bin     = flag.String("bin", "", "the server program")
	ctl     = flag.String("ctl", "", "its command-line client (default: the server's path followed by \"ctl\")")
	dir     = flag.String("dir", "", "an empty folder for data, logs and profiles")
	only    = flag.String("only", "*", "cases to run, separated by commas; * is a wildcard")
	scale   = flag.Int("scale", 1, "multiplies the size of every case")
	limit   = flag.Duration("limit", 15*time.Second, "a step begins no new operation after this time")
	warm    = flag.Bool("warm", false, "send some thousand common requests before each case, so that a compiler at run time has seen them")
	profile = flag.String("profile", "", "save a CPU profile of the first seconds of the step with this name")
	output  = flag.String("json", "", "write the results to this file")
	list    = flag.Bool("list", false, "list the cases")

	lastPort = flag.Int("port", 29100, "members listen on the free ports after this one")
)

// A workload is one named case. The meaning of its size is given by about.
type workload struct {
	name  string
	size  int
	about string
	setup setup
	run   func(*trial)
}

var workloads = slices.Concat(keyCases, watchCases, watchMemoryCases, leaseCases, authCases, httpCases, processCases, clusterCases)

func main() {
	log.SetFlags(0)
	flag.Parse()
	switch {
	case *list:
		for _, w := range workloads {
			fmt.Printf("%-18s %6d %s\n", w.name, w.size, w.about)
		}
	case *bin == "" || *dir == "" || *scale < 1:
		flag.Usage()
		os.Exit(2)
	default:
		runChosen()
	}
}

// runChosen runs the cases that -only names. A step that fails is a result like any other.
func runChosen() {
	var chosen []workload
	for _, pattern := range strings.Split(*only, ",") {
		before := len(chosen)
		for _, w := range workloads {
			if matches, _ := path.Match(pattern, w.name); matches {
				chosen = append(chosen, w)
			}
		}
		if len(chosen) == before {
			log.Fatalf("no case is called %q; see -list", pattern)
		}
	}
	check(os.MkdirAll(*dir, 0o700))
	if len(must(os.ReadDir(*dir))) > 0 {
		log.Fatalf("%s is not empty", *dir)
	}
	var results []result
	for _, w := range chosen {
		results = append(results, runTrial(w, must(filepath.Abs(filepath.Join(*dir, w.name))))...)
		if *output != "" {
			check(os.WriteFile(*output, must(json.MarshalIndent(results, "", " ")), 0o644))
		}
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

// failure keeps only the error of a call.
func failure[T any](_ T, err error) error { return err }
