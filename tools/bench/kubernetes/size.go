package main

import (
	"encoding/binary"
	"flag"
	"fmt"
	"io"
	"math/rand"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"
	"unsafe"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"golang.org/x/sys/unix"
	"google.golang.org/protobuf/proto"
)

const sizePhases = "restart,compact,defrag,replace,snapshot,restore,repair,backup,restore-backup"
const sizePhasesAlone = "restart,compact,defrag,snapshot"

var gigabytes = flag.Float64("gigabytes", 0, "fill the databases offline to this size, and run each phase with a cold page cache")

// Of this many pods, one has an older version for the compaction to remove.
const podsPerUpdate = 20

func (c *cluster) database(m *member) string { return fmt.Sprintf("%s/m%d/member/snap/db", c.dir, m.n) }

// tool is quoratectl or etcdutl, whichever is beside the server.
func (c *cluster) tool() (path string, isQuorate bool) {
	path = filepath.Dir(c.bin) + "/quoratectl"
	if _, err := os.Stat(path); err == nil {
		return path, true
	}
	return filepath.Dir(c.bin) + "/etcdutl", false
}

// fill stops the members of a new cluster and writes all objects of a kind into their databases, in a random order.
// The last one has at least the given revision.
func (c *cluster) fill(k *kind, lastRevision int) {
	order := rand.Perm(len(k.revisions))
	for i := 0; i < len(k.revisions); i += podsPerUpdate {
		order = append(order, i)
	}
	first := max(2, lastRevision-len(order)+1)
	var group sync.WaitGroup
	for _, m := range c.members {
		m.stop()
	}
	for _, m := range c.members {
		group.Go(func() { writeRecords(c.database(m), k, order, first) })
	}
	group.Wait()
	for at, i := range order {
		k.revisions[i].Store(int64(first + at))
	}
}

// writeRecords stores one version of an object for each number in order, from the revision first on.
func writeRecords(path string, k *kind, order []int, first int) {
	db := must(bbolt.Open(path, 0o600, &bbolt.Options{NoSync: true, NoGrowSync: true, NoFreelistSync: true, InitialMmapSize: 1 << 36}))
	defer db.Close()
	created := make([]int64, len(k.revisions))
	for at := 0; at < len(order); {
		must(0, db.Update(func(tx *bbolt.Tx) error {
			bucket := tx.Bucket([]byte("key"))
			bucket.FillPercent = 0.9
			for end := min(at+1000, len(order)); at < end; at++ {
				i, revision, version := order[at], int64(first+at), int64(2)
				if created[i] == 0 {
					created[i], version = revision, 1
				}
				key := append(binary.BigEndian.AppendUint64(nil, uint64(revision)), '_', 0, 0, 0, 0, 0, 0, 0, 0)
				value := noise[at*2654435761%(len(noise)-k.size):][:k.size]
				record := &mvccpb.KeyValue{Key: []byte(k.key(i)), CreateRevision: created[i], ModRevision: revision, Version: version, Value: value}
				must(0, bucket.Put(key, must(proto.Marshal(record))))
			}
			return nil
		}))
	}
	must(0, db.Sync())
}

// remove frees large files in steps. Freeing gigabytes at once stalls the disk, which the members share only here, into the next step.
func remove(root string) {
	const step = 64 << 20
	filepath.Walk(root, func(path string, info os.FileInfo, err error) error {
		if err == nil && *gigabytes > 0 {
			for size := info.Size() - step; size > 0; size -= step {
				must(0, os.Truncate(path, size))
				time.Sleep(50 * time.Millisecond)
			}
		}
		return nil
	})
	must(0, os.RemoveAll(root))
}

// chill drops the files below the cluster's folder from the page cache.
func (c *cluster) chill() {
	if *gigabytes == 0 {
		return
	}
	for _, m := range c.members {
		pageOut(m.Pid, c.database(m))
	}
	filepath.WalkDir(c.dir, func(path string, _ os.DirEntry, _ error) error {
		if file, err := os.Open(path); err == nil {
			unix.Fadvise(int(file.Fd()), 0, 0, unix.FADV_DONTNEED)
			file.Close()
		}
		return nil
	})
}

// pageOut evicts a file that a process has mapped, as etcd has its database. The system ignores other advice for such a file.
func pageOut(pid int, path string) {
	process, err := unix.PidfdOpen(pid, 0)
	if err != nil {
		return // It has been killed.
	}
	defer unix.Close(process)
	maps, _ := os.ReadFile(fmt.Sprintf("/proc/%d/maps", pid))
	for _, line := range strings.Split(string(maps), "\n") {
		if !strings.HasSuffix(line, must(filepath.Abs(path))) {
			continue
		}
		var from, to uint64
		must(fmt.Sscanf(line, "%x-%x", &from, &to))
		// One call takes less than 2 GiB.
		for ; from < to; from += 1 << 30 {
			piece := [2]uint64{from, min(to-from, 1<<30)}
			_, _, errno := unix.Syscall6(unix.SYS_PROCESS_MADVISE, uintptr(process), uintptr(unsafe.Pointer(&piece)), 1, unix.MADV_PAGEOUT, 0, 0)
			if errno == unix.EPERM {
				panic("a cold page cache for etcd needs root")
			}
		}
	}
}

func metric(m *member, name string) float64 {
	response := must(http.Get(fmt.Sprintf("http://127.0.0.1:%d/metrics", m.port+2)))
	defer response.Body.Close()
	_, rest, _ := strings.Cut(string(must(io.ReadAll(response.Body))), "\n"+name+" ")
	value, _, _ := strings.Cut(rest, "\n")
	return must(strconv.ParseFloat(value, 64))
}

// await waits until a member's metric is above a value. It looks seldom, because each look costs the member some time.
func await(m *member, name string, above float64) {
	for since := time.Now(); metric(m, name) <= above; time.Sleep(min(2*time.Second, 200*time.Millisecond+time.Since(since)/20)) {
		if time.Since(since) > patience {
			panic(name + " does not rise")
		}
	}
}

func (c *cluster) snapshot() {
	_, follower := c.roles()
	client, file, since := c.dial(follower), must(os.Create(c.dir+"/snapshot")), time.Now()
	defer client.Close()
	defer file.Close()
	// Synced as it arrives. One sync at the end would hold up the members' logs, which are on the same disk only here.
	for stream, err := must(client.SnapshotWithVersion(bg)).Snapshot, error(nil); err != io.EOF; must(0, file.Sync()) {
		if _, err = io.CopyN(file, stream, 32<<20); err != nil && err != io.EOF {
			panic(err)
		}
	}
	seen.add("snapshot", since, nil)
}

// command times a run of the server's tool.
func (c *cluster) command(name string, args ...string) {
	tool, _ := c.tool()
	since := time.Now()
	if output, err := exec.Command(tool, args...).CombinedOutput(); err != nil {
		panic(fmt.Sprintf("%s %s: %v\n%s", tool, args, err, output))
	}
	seen.add(name, since, nil)
}

// leadWithBackups makes a member that has a backup target the leader, which then takes its first base backup.
func (c *cluster) leadWithBackups(m *member) {
	leader, _ := c.roles()
	client := c.dial(leader)
	defer client.Close()
	must(client.MoveLeader(bg, c.status(m).Header.MemberId))
	since := time.Now()
	await(m, "quorate_backup_copied_timestamp_seconds", 0)
	seen.add("backup", since, nil)
}
