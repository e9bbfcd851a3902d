// Runs generated programs on etcd's Go client, and prints what they see. ../src/histories/go-programs.ts sends one line
// of JSON with the setup, and then one for each batch of steps.
package main

import (
	"encoding/json"
	"errors"
	"io"
	"log"
	"os"
	"sync"
	"sync/atomic"
	"syscall"

	"quorate.dev/launch"
)

type setup struct {
	Programs []connection
	Root     connection
	// Also true for a cluster that the server under test takes over later.
	BeginsOnEtcd bool
	// The server under test ends a watch whose right is revoked. etcd does not.
	EndsRevokedWatches     bool
	Proxy                  launch.Proxy
	ProxyProgram, ProxyLog string
}

type batch struct {
	// The next steps of each program.
	Steps [][]step
	// Whether to respond, with all that the programs have seen, once they have taken all their steps.
	Waits         bool
	RestartsProxy bool
	EtcdHasLeft   bool
}

// Whether any member runs etcd.
var etcdServes atomic.Bool

// step is described in ../src/histories/go-plan.ts.
type step struct {
	Op, Name, Key, Kind, Filter string
	IsPrefix, PrevKV            bool
	Puts, Deletes               []string
	Count                       int
}

var operations = map[string]func(*program, step){
	"write": (*program).write, "get": (*program).get, "refused": (*program).refused,
	"watch": (*program).watch, "endWatch": (*program).endWatch, "awaitClose": (*program).awaitClose,
	"revokedWatch": (*program).revokedWatch, "countBreak": (*program).countBreak,
	"openBurst": (*program).openBurst, "burst": (*program).burst, "endBurst": (*program).endBurst,
	"session": (*program).session, "endSession": (*program).endSession, "expiringLease": (*program).expiringLease,
	"contend": (*program).contend, "handOver": (*program).handOver,
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	var given setup
	must(0, input.Decode(&given))
	etcdServes.Store(given.BeginsOnEtcd)
	var proxy *launch.Process
	if given.ProxyProgram != "" {
		proxy = must(given.Proxy.Start(given.ProxyLog, given.ProxyProgram))
		defer func() { proxy.Stop(syscall.SIGKILL) }()
	}
	root := sync.OnceValue(given.Root.dial)
	programs := make([]*program, len(given.Programs))
	// Each is closed when its program has taken the steps that it was given so far.
	idle := make([]chan struct{}, len(programs))
	for index, connection := range given.Programs {
		idle[index] = inBackground(func() { programs[index] = newProgram(connection, root, given.EndsRevokedWatches) })
	}
	for {
		var next batch
		if err := input.Decode(&next); errors.Is(err, io.EOF) {
			return
		} else {
			must(0, err)
		}
		if next.EtcdHasLeft {
			etcdServes.Store(false)
		}
		if next.RestartsProxy && proxy != nil {
			proxy.Stop(syscall.SIGKILL)
			proxy = must(given.Proxy.Start(given.ProxyLog, given.ProxyProgram))
		}
		for index, steps := range next.Steps {
			earlier := idle[index]
			idle[index] = inBackground(func() {
				<-earlier
				for _, each := range steps {
					programs[index].take(each)
				}
			})
		}
		if next.Waits {
			seen := make([][]string, len(programs))
			for index := range programs {
				<-idle[index]
				seen[index] = programs[index].seen
			}
			must(0, output.Encode(seen))
		}
	}
}

// inBackground returns a channel that is closed when the work is done.
func inBackground(work func()) chan struct{} {
	done := make(chan struct{})
	go func() { defer close(done); work() }()
	return done
}

func isClosed(channel <-chan struct{}) bool {
	select {
	case <-channel:
		return true
	default:
		return false
	}
}
