package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// A result holds the figures of one step. Times are per operation.
type result struct {
	Case       string  `json:"case"`
	Step       string  `json:"step"`
	Size       int     `json:"size"`
	Operations int     `json:"operations"`
	CPUMicros  float64 `json:"cpuMicros"`
	MainMicros float64 `json:"mainThreadMicros"` // the part of CPUMicros in main threads; 0 if a process ended
	WallMicros float64 `json:"wallMicros"`
	RoundTrips float64 `json:"roundTrips,omitempty"`
	MemoryMB   int     `json:"memoryMB"`
	Error      string  `json:"error,omitempty"`
}

// A trial is one run of a case: its processes, a client of a follower (or of the only member), and its results.
type trial struct {
	*cluster
	ctx     context.Context
	name    string
	n       int
	client  *clientv3.Client
	results []result
}

// runTrial runs a case and ends its processes. If the case panics, that is recorded as a failed step.
func runTrial(w workload, folder string) (results []result) {
	ctx, cancel := context.WithTimeout(context.Background(), 16**limit)
	defer cancel()
	t := &trial{cluster: &cluster{setup: w.setup, folder: folder}, ctx: ctx, name: w.name, n: w.size * *scale}
	defer func() {
		if problem := recover(); problem != nil {
			t.record(result{Step: "setup", Error: fmt.Sprint(problem)})
		}
		t.close()
		results = t.results
	}()
	t.start()
	t.client = t.dial("", "")
	if w.setup.token != "" {
		t.enableAuth()
	}
	if *warm && !w.setup.distant { // over delayed links, warming up would take minutes and change no count
		t.warmUp()
	}
	w.run(t)
	return
}

// warmUp leaves no keys and no history behind.
func (t *trial) warmUp() {
	const keys = "/k/warm/"
	s := t.openStream(t.client)
	check(s.create(1, watchAll))
	must(repeat(2500, 8, time.Hour, func(i int) error {
		name := fmt.Sprint(keys, i%20)
		isNew := clientv3.Compare(clientv3.Version(name), "=", 0)
		return firstError(t.put(name, smallValue), t.get(name), t.get(keys, prefix),
			failure(t.client.Txn(t.ctx).If(isNew).Else(clientv3.OpPut(name, smallValue)).Commit()))
	}))
	s.close()
	must(t.client.Delete(t.ctx, keys, prefix))
	admin := t.client
	if t.setup.token != "" {
		admin = t.dial("root", password)
	}
	must(admin.Compact(t.ctx, must(t.client.Delete(t.ctx, keys)).Header.Revision, clientv3.WithCompactPhysical()))
}

func (t *trial) record(r result) {
	r.Case, r.Size, r.MemoryMB = t.name, t.n, t.memoryMB()
	t.results = append(t.results, r)
	note := r.Error
	if r.RoundTrips > 0 {
		note = fmt.Sprintf("%.1f round trips", r.RoundTrips)
	}
	fmt.Printf("%-36s size %6d %7d ops %11.1f µs CPU %11.1f in main %11.1f µs wall %5d MiB %s\n",
		r.Case+"/"+r.Step, r.Size, r.Operations, r.CPUMicros, r.MainMicros, r.WallMicros, r.MemoryMB, note)
}

// measure records what work costs. Work returns how many operations it did.
func (t *trial) measure(step string, work func() (int, error)) {
	if step == *profile {
		defer t.startProfile(step)()
	}
	cpu, main, ended, began := t.cpu(), t.mainThreadCPU(), t.ended, time.Now()
	peakMB := t.followMemory()
	done, err := work()
	each := func(d time.Duration) float64 { return float64(d.Microseconds()) / float64(max(done, 1)) }
	r := result{Step: step, Operations: done, CPUMicros: each(t.cpu() - cpu), WallMicros: each(time.Since(began))}
	if t.ended == ended {
		r.MainMicros = each(t.mainThreadCPU() - main)
	}
	if peak := peakMB(); peak > t.setup.memoryMB {
		err = firstError(err, fmt.Errorf("the member has taken %d MiB of %d", peak, t.setup.memoryMB))
	}
	if err != nil {
		r.Error = err.Error()
	}
	t.record(r)
}

// followMemory looks at the anonymous memory of members that have a limit, until its result is called for the peak.
func (t *trial) followMemory() (peakMB func() int) {
	if t.setup.memoryMB == 0 {
		return func() int { return 0 }
	}
	peak := make(chan int)
	go func() {
		for most := 0; ; {
			most = max(most, t.memoryMB())
			select {
			case peak <- most:
				return
			case <-time.After(20 * time.Millisecond):
			}
		}
	}()
	return func() int { return <-peak }
}

// step measures up to count operations, of which workers run at a time.
func (t *trial) step(step string, count, workers int, operation func(i int) error) {
	t.measure(step, func() (int, error) { return repeat(count, workers, *limit, operation) })
}

// once measures work that counts as the given number of operations.
func (t *trial) once(step string, operations int, work func() error) {
	t.measure(step, func() (int, error) { return operations, work() })
}

// idle measures the cost of one second in which the program sends nothing new.
func (t *trial) idle(step string, seconds int) {
	t.once(step, seconds, func() error { time.Sleep(time.Duration(seconds) * time.Second); return nil })
}

// prepare runs operations without measuring them.
func (t *trial) prepare(count int, operation func(i int) error) {
	must(repeat(count, 64, time.Hour, operation))
}

// repeat stops at the first error, or when the time is up. It returns how many operations succeeded.
func repeat(count, workers int, limit time.Duration, operation func(i int) error) (int, error) {
	var next, done atomic.Int64
	var failed atomic.Pointer[error]
	var group sync.WaitGroup
	end := time.Now().Add(limit)
	for range workers {
		group.Go(func() {
			for failed.Load() == nil && time.Now().Before(end) {
				i := int(next.Add(1)) - 1
				if i >= count {
					return
				}
				if err := operation(i); err != nil {
					failed.CompareAndSwap(nil, &err)
					return
				}
				done.Add(1)
			}
		})
	}
	group.Wait()
	if err := failed.Load(); err != nil {
		return int(done.Load()), *err
	}
	return int(done.Load()), nil
}

// startProfile returns a function that waits until the profile is saved.
func (t *trial) startProfile(step string) (wait func()) {
	var group sync.WaitGroup
	group.Go(func() {
		data, err := t.browser(false).read("/debug/pprof/profile?seconds=4", nil)
		if err == nil {
			err = os.WriteFile(filepath.Join(t.folder, step+".pprof"), data, 0o644)
		}
		if err != nil {
			log.Print("no profile: ", err)
		}
	})
	time.Sleep(time.Second)
	return group.Wait
}

var smallValue = strings.Repeat("v", 100)

func key(i int) string { return fmt.Sprintf("/k/%07d", i) }

// scatter maps consecutive numbers to distant ones below n.
func scatter(i, n int) int { return i * 7919 % n }

func (t *trial) put(key, value string, options ...clientv3.OpOption) error {
	return failure(t.client.Put(t.ctx, key, value, options...))
}

func (t *trial) get(key string, options ...clientv3.OpOption) error {
	return failure(t.client.Get(t.ctx, key, options...))
}

func (t *trial) revision() int64 { return must(t.client.Get(t.ctx, "none")).Header.Revision }

// fill writes count keys, a hundred in each transaction.
func (t *trial) fill(count int, name func(int) string, options ...clientv3.OpOption) {
	must(repeat((count+99)/100, 8, time.Hour, func(batch int) error {
		var puts []clientv3.Op
		for i := batch * 100; i < min(count, batch*100+100); i++ {
			puts = append(puts, clientv3.OpPut(name(i), smallValue, options...))
		}
		return failure(t.client.Txn(t.ctx).Then(puts...).Commit())
	}))
}
