package main

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/google/pprof/profile"
)

const apply = "etcdserver.(*EtcdServer).applyAll"

// The parts of etcd that more cores cannot speed up, by the functions that their goroutines run. Each part has a core
// of its own at best. Applying entries and committing the backend are one part, because they hold the same lock.
var serialParts = [][]string{
	{apply, "backend.(*backend).run"},
	{"etcdserver.(*raftNode).start.func"},
	{"raft/v3.(*node).run"},
}

// serialCores profiles the members of etcd for the length of a phase, and returns the cores that the busiest serial part used.
func (c *cluster) serialCores() float64 {
	client := &http.Client{Transport: &http.Transport{TLSClientConfig: c.tls.Clone()}}
	defer client.CloseIdleConnections()
	cores := make([]float64, len(c.members))
	var group sync.WaitGroup
	for i, m := range c.members {
		group.Go(func() {
			response := must(client.Get(fmt.Sprintf("%s/debug/pprof/profile?seconds=%d", m.url(), *seconds)))
			defer response.Body.Close()
			sampled := must(profile.Parse(response.Body))
			if coresIn(sampled, []string{apply}) == 0 {
				panic("etcd's profile has no sample in " + apply + "; is the phase too short, or has it been renamed?")
			}
			for _, functions := range serialParts {
				cores[i] = max(cores[i], coresIn(sampled, functions))
			}
		})
	}
	group.Wait()
	return slices.Max(cores)
}

// coresIn is the CPU time a second in the functions and in all that they call.
func coresIn(sampled *profile.Profile, functions []string) float64 {
	isWanted := func(line profile.Line) bool {
		return slices.ContainsFunc(functions, func(name string) bool { return strings.Contains(line.Function.Name, name) })
	}
	var count int64
	for _, sample := range sampled.Sample {
		if slices.ContainsFunc(sample.Location, func(at *profile.Location) bool { return slices.ContainsFunc(at.Line, isWanted) }) {
			count += sample.Value[0]
		}
	}
	return float64(count*sampled.Period) / float64(sampled.DurationNanos)
}
