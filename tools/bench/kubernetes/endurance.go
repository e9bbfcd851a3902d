package main

import (
	"crypto/tls"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

var endurance = flag.Duration("endurance", 0, "run the steady load for this long instead, and sample what the members use")

// In an hour, a round takes the five minutes after which Kubernetes compacts and its API servers list again.
const rounds, samplesPerRound = 12, 10

// Latencies are compared over this many rounds at the end.
const lastRounds = 2

// The load passes revision 2^32 soon after it begins.
const agedRevision = 1<<32 - 100

var judgedRequests = []string{"pod write", "lease write", "consistent read"}

// A sample covers the time since the one before it. Its lists have an entry for each member.
type sample struct {
	Seconds     float64   `json:"seconds"`
	Round       int       `json:"round"`
	MemoryMB    []float64 `json:"memoryMB"`
	Descriptors []float64 `json:"descriptors"`
	DiskMB      []float64 `json:"diskMB"`
	P99Ms       float64   `json:"p99Ms,omitempty"`
}

type event struct {
	Seconds float64 `json:"seconds"`
	Name    string  `json:"name"`
}

// A course is the result of an endurance run.
type course struct {
	Samples      []sample           `json:"samples"`
	Events       []event            `json:"events"`
	CompactionMB []float64          `json:"compactionMB"`
	Failures     map[string]int     `json:"failures"`
	LastP99Ms    map[string]float64 `json:"lastP99Ms"`
}

// takeRequests counts the failures since the last call, and returns the latencies.
func (c *course) takeRequests() map[string][]float64 {
	ms, errors := seen.take()
	for what, n := range errors {
		c.Failures[what] += n
	}
	return ms
}

// A recorder looks at the members ten times a second.
type recorder struct {
	sync.Mutex
	course
	cluster *cluster
	started time.Time
	current sample
	// Each member's memory at each look.
	memory [][]float64
	lastMs map[string][]float64
}

func p99(ms []float64) float64 {
	if len(ms) == 0 {
		return 0
	}
	slices.Sort(ms)
	return ms[len(ms)*99/100]
}

func diskMB(root string) (megabytes float64) {
	filepath.Walk(root, func(_ string, info fs.FileInfo, err error) error {
		if err == nil {
			megabytes += float64(info.Sys().(*syscall.Stat_t).Blocks) * 512 / 1e6
		}
		return nil
	})
	return
}

func (r *recorder) look() {
	r.Lock()
	defer r.Unlock()
	for i, m := range r.cluster.members {
		megabytes := usageOf(m.Pid).anonymous * (1 << 20) / 1e6
		descriptors, _ := os.ReadDir(fmt.Sprintf("/proc/%d/fd", m.Pid))
		r.memory[i] = append(r.memory[i], megabytes)
		r.current.MemoryMB[i] = max(r.current.MemoryMB[i], megabytes)
		r.current.Descriptors[i] = max(r.current.Descriptors[i], float64(len(descriptors)))
	}
}

func (r *recorder) beginSample(round int) {
	r.current = sample{Round: round, MemoryMB: make([]float64, *size), Descriptors: make([]float64, *size)}
}

// endSample stores the current sample, and begins one in the given round.
func (r *recorder) endSample(nextRound int) {
	r.look()
	r.Lock()
	defer r.Unlock()
	ms := r.takeRequests()
	var all []float64
	for _, what := range judgedRequests {
		all = append(all, ms[what]...)
		if r.current.Round >= rounds-lastRounds {
			r.lastMs[what] = append(r.lastMs[what], ms[what]...)
		}
	}
	for _, m := range r.cluster.members {
		r.current.DiskMB = append(r.current.DiskMB, diskMB(fmt.Sprintf("%s/m%d", r.cluster.dir, m.n)))
	}
	r.current.Seconds, r.current.P99Ms = time.Since(r.started).Seconds(), p99(all)
	r.Samples = append(r.Samples, r.current)
	r.beginSample(nextRound)
}

// during samples the members until a round's work is done.
func (r *recorder) during(round int, sampleLength time.Duration, work func()) {
	done, due := make(chan struct{}), time.Now().Add(sampleLength)
	go func() { work(); close(done) }()
	for {
		select {
		case <-done:
			r.endSample(round + 1)
			return
		case <-time.After(100 * time.Millisecond):
			r.look()
		}
		// Half a sample later, so that the round's last one is not nearly empty.
		if time.Since(due) > sampleLength/2 {
			r.endSample(round)
			due = due.Add(sampleLength)
		}
	}
}

// compact waits until all members have compacted. It records the most that one had above its low in the time before.
func (r *recorder) compact(admin *clientv3.Client, revision int64, before time.Duration) {
	const finished = "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds_count"
	var counts []float64
	for _, m := range r.cluster.members {
		counts = append(counts, metric(m, finished))
	}
	r.Lock()
	from, since := len(r.memory[0]), time.Now()
	r.Unlock()
	_, err := admin.Compact(bg, revision)
	if seen.add("compaction", since, err); err != nil {
		return
	}
	for i, m := range r.cluster.members {
		await(m, finished, counts[i])
	}
	r.look()
	r.Lock()
	defer r.Unlock()
	added, looks := 0.0, 1+int(before/(100*time.Millisecond))
	for _, memory := range r.memory {
		added = max(added, slices.Max(memory[from:])-slices.Min(memory[max(0, from-looks):from]))
	}
	r.CompactionMB = append(r.CompactionMB, added)
}

// renew replaces the members' certificate, and waits until each presents the new one.
func (c *cluster) renew() {
	serial, since := c.issue(), time.Now()
	for _, m := range c.members {
		for ; ; time.Sleep(200 * time.Millisecond) {
			socket := must(tls.Dial("tcp", fmt.Sprint("127.0.0.1:", m.port), c.tls))
			socket.Close()
			if socket.ConnectionState().PeerCertificates[0].SerialNumber.Int64() == serial {
				break
			}
			if time.Since(since) > time.Minute {
				panic("a member keeps its old certificate")
			}
		}
	}
}

// endure runs the rounds under the caller's load. One step follows the other, so a slow server takes longer.
func endure(c *cluster, kinds []*kind, restart func(*member)) course {
	r := &recorder{cluster: c, started: time.Now(), memory: make([][]float64, *size), lastMs: map[string][]float64{}}
	r.course = course{CompactionMB: []float64{}, Failures: map[string]int{}, LastP99Ms: map[string]float64{}}
	r.beginSample(0)
	r.look()
	admin, length := c.dial(c.members...), *endurance/rounds
	previous := c.status(c.members[0]).Header.Revision
	for round := range rounds {
		since := time.Now()
		waitFor := func(share float64) { time.Sleep(time.Until(since.Add(time.Duration(share * float64(length))))) }
		step := func(share float64, name string, work func()) {
			waitFor(share)
			r.Events = append(r.Events, event{time.Since(r.started).Seconds(), name})
			work()
		}
		r.during(round, length/samplesPerRound, func() {
			// Not in the second minute of a member, in which it may verify the first backup.
			step(0.4, "compaction", func() {
				revision := previous
				previous = c.status(c.members[0]).Header.Revision
				r.compact(admin, revision, length/samplesPerRound)
			})
			for server := range 3 {
				step(0.55+0.1*float64(server), "list", func() {
					for _, k := range kinds {
						k.stream(server)
					}
				})
			}
			switch {
			// Early, so that all members have run for a while when their growth is judged.
			case round == 2:
				step(0.85, "restart", func() {
					leader, _ := c.roles()
					seen.excuse(func() { restart(leader) })
				})
			case round%3 == 0:
				step(0.85, "certificates", c.renew)
			case round%3 == 1:
				step(0.85, "snapshot", func() { c.snapshot(); remove(c.dir + "/snapshot") })
			}
			waitFor(1)
		})
	}
	for _, what := range judgedRequests {
		if ms := r.lastMs[what]; len(ms) > 0 {
			r.LastP99Ms[what] = p99(ms)
		}
	}
	return r.course
}
