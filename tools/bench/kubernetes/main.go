// This program runs the store's share of a large Kubernetes cluster on any etcd binary: members with mutual TLS on loopback, three API
// servers with their watches, guarded updates of pods and node leases, consistent reads, compactions and full lists.
package main

import (
	"cmp"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const allPhases = "steady,compact,lists,defrag,restart,replace,failover,most-pods,most-leases,warm,most-pods,steady"
const phasesAlone = "steady,compact,lists,defrag,most-pods,most-leases,warm,most-pods,steady"

var (
	bin       = flag.String("bin", "", "the server's program")
	dir       = flag.String("dir", "", "an empty folder for data and logs")
	extra     = flag.String("flags", "", "more flags for the members")
	port      = flag.Int("port", 25100, "the first of 30 ports")
	size      = flag.Int("members", 3, "members")
	pods      = flag.Int("pods", 50000, "pods")
	podBytes  = flag.Int("pod-bytes", 10000, "size of a pod")
	podRate   = flag.Float64("pod-rate", 100, "updates of pods a second")
	leaseRate = flag.Float64("lease-rate", 200, "updates of node leases a second")
	seconds   = flag.Int("seconds", 15, "length of a phase")
	warmup    = flag.Int64("warm-updates", 100000, "updates of pods in the phase warm; later phases have -warm after their names")
	phases    = flag.String("phases", "", "what to run after the load; all but rolling and damage by default")
	out       = flag.String("json", "", "file for the figures")
)

// How long a member may take to serve.
const patience = 20 * time.Minute

// Updates between two compactions of the phase "warm".
const warmupStep = 25000

var figures = map[string]float64{}

// What -json writes.
var result any = figures

// measure runs one phase and prints what clients saw and what the members used. Afterwards, drain waits for the requests that
// are still under way, so that a stall at the end counts for the phase that has caused it.
func measure(c *cluster, name string, phase, drain func()) {
	before, peak := map[int]usage{}, 0.0
	for _, m := range c.members {
		before[m.Pid] = usageOf(m.Pid)
	}
	own, term, disk := usageOf(os.Getpid()), c.status(c.members[0]).RaftTerm, written()
	seen.take()
	start, done := time.Now(), make(chan struct{})
	go func() { phase(); close(done) }()
	_, isQuorate := c.tool()
	isFullLoad, profiled := strings.HasPrefix(name, "most-"), make(chan float64, 1)
	if isFullLoad && !isQuorate {
		go func() { profiled <- c.serialCores() }()
	}
	for running := true; running; {
		select {
		case <-done:
			running = false
		case <-time.After(100 * time.Millisecond):
		}
		for _, m := range c.members {
			peak = max(peak, usageOf(m.Pid).anonymous)
		}
	}
	took := time.Since(start).Seconds()
	var all usage
	disk = written() - disk
	for _, m := range c.members {
		now, then := usageOf(m.Pid), before[m.Pid]
		all.cpu += now.cpu - then.cpu
		all.mainThread = max(all.mainThread, now.mainThread-then.mainThread)
	}
	drain()
	ms, errors := seen.take()
	serial := all.mainThread
	if isFullLoad && !isQuorate {
		serial = <-profiled * took
	}
	status, failed := c.status(c.members[0]), 0
	fmt.Printf("%s: %.1f s; members %.2f cores (busiest main thread %.2f), generator %.2f; written %.0f MB/s; peak %.0f MiB; database %d MB; elections %d\n", name, took,
		all.cpu/took, all.mainThread/took, (usageOf(os.Getpid()).cpu-own.cpu)/took, disk/took, peak, status.DbSize/1e6, status.RaftTerm-term)
	for _, what := range slices.Sorted(maps.Keys(ms)) {
		v := ms[what]
		fmt.Printf("    %-16s %7.0f/s  median %7.1f  p99 %8.1f  max %8.1f ms\n", what, float64(len(v))/took, v[len(v)/2], v[len(v)*99/100], v[len(v)-1])
		figures[name+"/"+what+"/rate"], figures[name+"/"+what+"/median"], figures[name+"/"+what+"/p99"] = float64(len(v))/took, v[len(v)/2], v[len(v)*99/100]
		if strings.HasSuffix(what, " write") {
			figures[name+"/longest write"] = max(figures[name+"/longest write"], v[len(v)-1])
		}
		figures[name+"/"+what+"/cpu"] = all.cpu * 1000 / float64(len(v))
		if isFullLoad && strings.HasSuffix(what, " write") {
			figures[name+"/"+what+"/serial"], figures[name+"/"+what+"/ceiling"] = serial*1e6/float64(len(v)), float64(len(v))/serial
		}
	}
	for what, n := range errors {
		fmt.Printf("    FAILED %d × %s\n", n, what)
		failed += n
	}
	for what, v := range map[string]float64{"seconds": took, "cores": all.cpu / took, "cpu": all.cpu * 1000 / took, "peak": peak, "written": disk / took, "failed": float64(failed), "elections": float64(status.RaftTerm - term)} {
		figures[name+"/"+what] = v
	}
}

func main() {
	flag.Parse()
	if *gigabytes > 0 {
		*pods = int(*gigabytes * 1e9 / float64(*podBytes) * podsPerUpdate / (podsPerUpdate + 1))
		if *size == 1 {
			*phases = cmp.Or(*phases, sizePhasesAlone)
		}
		*phases = cmp.Or(*phases, sizePhases)
		figures["gigabytes"] = *gigabytes
	}
	known := allPhases + ",rolling,damage,snapshot,restore,repair,backup,restore-backup"
	if *quiet {
		*phases, known = cmp.Or(*phases, quietPhases), quietPhases+",aged"
	}
	if *endurance > 0 {
		*phases = "endurance,restore-backup"
		known = *phases
	}
	if *size == 1 {
		*phases = cmp.Or(*phases, phasesAlone)
	}
	*phases = cmp.Or(*phases, allPhases)
	for _, name := range strings.Split(*phases, ",") {
		if !slices.Contains(strings.Split(known, ","), name) {
			fmt.Fprintf(os.Stderr, "no phase %q; there are %s\n", name, known)
			os.Exit(2)
		}
	}
	runtime.LockOSThread() // the members die with the thread that started them
	debug.SetGCPercent(400)
	must(0, os.MkdirAll(*dir, 0o700))
	c := &cluster{bin: *bin, dir: *dir, extra: strings.Fields(*extra)}
	c.tls, c.issue = certificates(*dir)
	if _, isQuorate := c.tool(); !isQuorate && strings.Contains(*phases, "most-") {
		c.extra = append(c.extra, "--enable-pprof")
	} else if isQuorate && *gigabytes > 0 {
		c.extra = append(c.extra, "--memory-limit=2GiB")
	}
	for i := range *size {
		c.members = append(c.members, &member{n: i, port: *port + 3*i})
		if *delay > 0 {
			go relay(c.members[i])
		}
	}
	starts := make(chan func())
	start := func(m *member, state string) {
		ok := make(chan bool)
		starts <- func() { c.start(m, state); close(ok) }
		<-ok
	}
	go func() { defer close(starts); run(c, start) }()
	for f := range starts {
		f()
	}
	for _, m := range c.members {
		m.kill()
	}
	if *out != "" {
		os.WriteFile(*out, must(json.Marshal(result)), 0o644)
	}
}

func run(c *cluster, start func(*member, string)) {
	startAll := func(limit time.Duration) {
		for _, m := range c.members {
			start(m, "new")
		}
		for _, m := range c.members {
			if !c.serves(m, limit) {
				panic("a member does not start")
			}
		}
	}
	startAll(time.Minute)
	if *quiet {
		runQuiet(c, startAll)
		return
	}
	newKind := func(name string, count, bytes int) *kind {
		k := &kind{name: name, prefix: "/registry/" + name + "s/", size: bytes, revisions: make([]atomic.Int64, count), watched: make([]atomic.Int64, 3)}
		for range 3 {
			k.clients = append(k.clients, c.dial(c.members...))
		}
		return k
	}
	leases, readRate := 5000, 20.0
	if *endurance > 0 { // the same by default, and less in a small trial
		leases, readRate = max(1, *pods/3), *podRate/5
	}
	pod, lease := newKind("pod", *pods, *podBytes), newKind("lease", leases, 485)
	empty := []*kind{pod, lease}
	if *endurance > 0 {
		c.fill(pod, agedRevision-leases)
		if _, isQuorate := c.tool(); isQuorate {
			c.extra = append(c.extra, "--backup-to="+c.dir+"/backups")
		}
	} else if *gigabytes > 0 {
		c.fill(pod, 0)
	}
	if *endurance > 0 || *gigabytes > 0 {
		startAll(patience)
		empty = empty[1:]
	}
	measure(c, "load", func() {
		for _, k := range empty {
			var n atomic.Int64
			crowd(64, func() bool { return n.Add(1) <= int64(len(k.revisions)) }, k.write)
		}
	}, func() {})
	for server := range 3 {
		go pod.watch(bg, server)
		go lease.watch(bg, server)
	}
	admin, length := c.dial(c.members...), time.Duration(*seconds)*time.Second
	back := func(m *member) {
		since := time.Now()
		if !c.serves(m, patience) {
			panic("a member does not serve")
		}
		seen.add("return", since, nil)
	}
	// The requests that were under way at a killed member have failed, whatever the server.
	comeBack := func(m *member) {
		seen.take()
		start(m, "existing")
		back(m)
	}
	crowded := func(k *kind, callers int) {
		end := time.Now().Add(length)
		crowd(callers, func() bool { return time.Now().Before(end) }, k.write)
	}
	restore := []string{"backup", "restore", "--from=" + c.dir + "/backups", "--data-dir=" + c.dir + "/restored"}
	restores := [][]string{restore}
	all := map[string]func(){
		"steady": func() { time.Sleep(length) },
		"compact": func() {
			since := time.Now()
			_, err := admin.Compact(bg, c.status(c.members[0]).Header.Revision-2000, clientv3.WithCompactPhysical())
			for _, m := range c.members {
				if *gigabytes > 0 {
					await(m, "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds_count", 0)
				}
			}
			seen.add("compaction", since, err)
			time.Sleep(2 * time.Second)
		},
		"lists": func() {
			var group sync.WaitGroup
			for server := range 3 {
				group.Go(func() { pod.list(server) })
			}
			group.Wait()
		},
		"defrag": func() {
			_, follower := c.roles()
			since := time.Now()
			_, err := admin.Defragment(bg, follower.url())
			seen.add("defragment", since, err)
			time.Sleep(2 * time.Second)
		},
		"restart": func() { // away for 10 s
			_, follower := c.roles()
			follower.kill()
			c.chill()
			time.Sleep(10 * time.Second)
			comeBack(follower)
			// Clients of an only member would otherwise wait well into the next phase before they try again.
			for _, client := range slices.Concat(pod.clients, lease.clients, []*clientv3.Client{admin}) {
				if *size == 1 {
					client.ActiveConnection().ResetConnectBackoff()
				}
			}
		},
		"replace": func() {
			leader, follower := c.roles()
			id, client := c.status(follower).Header.MemberId, c.dial(leader)
			follower.kill()
			remove(fmt.Sprintf("%s/m%d", c.dir, follower.n))
			time.Sleep(6 * time.Second)
			must(client.MemberRemove(bg, id))
			must(client.MemberAdd(bg, []string{follower.peer()}))
			comeBack(follower)
		},
		"repair": func() {
			_, follower := c.roles()
			follower.kill()
			remove(c.database(follower))
			time.Sleep(time.Second)
			comeBack(follower)
		},
		"snapshot": c.snapshot,
		"restore": func() {
			c.command("restore", "snapshot", "restore", c.dir+"/snapshot", "--data-dir="+c.dir+"/restored")
		},
		"backup": func() {
			_, follower := c.roles()
			follower.kill()
			c.extra = append(c.extra, "--backup-to="+c.dir+"/backups")
			start(follower, "existing")
			back(follower)
			c.chill()
			seen.take()
			c.leadWithBackups(follower)
		},
		"restore-backup": func() {
			for _, args := range restores {
				os.RemoveAll(c.dir + "/restored")
				c.command("restore", args...)
			}
		},
		"failover": func() {
			leader, _ := c.roles()
			c.survive(leader, func() {
				leader.kill()
				time.Sleep(10 * time.Second)
				start(leader, "existing")
				back(leader)
			})
		},
		"endurance": func() {
			run := endure(c, []*kind{pod, lease}, func(m *member) { m.stop(); start(m, "existing"); back(m) })
			// The backups must reach the end, and requests that are still under way must succeed.
			restores = append(restores, append(restore, fmt.Sprint("--revision=", c.status(c.members[0]).Header.Revision)))
			time.Sleep(writeTimeout)
			run.takeRequests()
			result = run
		},
		// With compactions, so that the database stays about as large as it was.
		"warm": func() {
			for left := *warmup; left > 0; left -= warmupStep {
				var n atomic.Int64
				crowd(128, func() bool { return n.Add(1) <= min(left, warmupStep) }, pod.write)
				revision := c.status(c.members[0]).Header.Revision
				for server := range pod.watched {
					for end := time.Now().Add(time.Minute); pod.watched[server].Load() < revision && time.Now().Before(end); {
						time.Sleep(10 * time.Millisecond)
					}
				}
				must(admin.Compact(bg, revision, clientv3.WithCompactPhysical()))
			}
		},
		"rolling":     func() { c.roll(start, back) },
		"damage":      func() { c.damage(back) },
		"most-pods":   func() { crowded(pod, 128) },
		"most-leases": func() { crowded(lease, 512) },
	}
	suffix := ""
	for _, name := range strings.Split(*phases, ",") {
		if _, isQuorate := c.tool(); !isQuorate && (name == "repair" || strings.HasSuffix(name, "backup")) {
			continue
		}
		c.chill()
		ctx, stop := context.WithCancel(bg)
		var load sync.WaitGroup
		// Nobody could respond while an only member restarts.
		if !strings.HasPrefix(name, "most-") && name != "warm" && (name != "restart" || *size > 1) {
			load.Go(func() { at(ctx, *podRate, pod.write) })
			load.Go(func() { at(ctx, *leaseRate, lease.write) })
			load.Go(func() { at(ctx, readRate, pod.consistentRead) })
		}
		time.Sleep(2 * time.Second)
		measure(c, name+suffix, all[name], func() { stop(); load.Wait() })
		if name == "warm" {
			suffix = "-warm"
		}
		time.Sleep(time.Second)
		if strings.HasPrefix(name, "restore") {
			remove(c.dir + "/restored")
			remove(c.dir + "/snapshot")
		}
	}
	time.Sleep(3 * time.Second)
	revision, hashes := c.status(c.members[0]).Header.Revision, make([]uint32, len(c.members))
	var group sync.WaitGroup
	for i, m := range c.members {
		group.Go(func() { hashes[i] = must(admin.HashKV(bg, m.url(), revision)).Hash })
	}
	group.Wait()
	if slices.Min(hashes) != slices.Max(hashes) {
		panic(fmt.Sprintf("the members' hashes differ at revision %d", revision))
	}
}
