package main

import (
	"fmt"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

var watchMemoryCases = []workload{
	{"watch-backlog", 200, "watchers on one stream, each catching up on 100 KB under its own prefix", setup{memoryMB: 400}, watchBacklog(100)},
	{"watch-backlog-large", 200, "the same in values of 25 KB instead of 1 KB", setup{memoryMB: 400}, watchBacklog(4)},
	{"watch-large-put", 1000, "overlapping ranges that get a put of 1 MB", setup{memoryMB: 400}, watchLargePut},
	{"watch-large-delete", 250, "megabytes deleted under a watcher of previous values", setup{memoryMB: 250}, watchLargeDelete},
	{"watch-crowd", 35000, "watchers that are asked of a member with little memory", setup{memoryMB: 200}, watchCrowd},
}

func watchBacklog(changes int) func(*trial) {
	return func(t *trial) { catchUp(t, changes) }
}

func catchUp(t *trial, changes int) {
	first := t.revision() + 1
	value := strings.Repeat("v", 100_000/changes)
	t.prepare(t.n*changes, func(i int) error { return t.put(key(i%t.n)+"/a", value) })
	t.once("together", t.n, func() error {
		s := t.openStream(t.client)
		defer s.close()
		return firstError(s.create(t.n, func(i int) *watchRequest {
			request := watchPrefix(i)
			request.StartRevision = first
			return request
		}), s.awaitEvents(t.n*changes))
	})
	// etcd's client creates a watcher only when the one before is confirmed.
	t.once("in-turn", t.n, func() error {
		return failure(repeat(t.n, t.n, time.Hour, func(i int) error {
			responses := t.client.Watch(t.ctx, key(i)+"/", prefix, clientv3.WithRev(first))
			for events := 0; events < changes; {
				response, isOpen := <-responses
				if !isOpen || response.Err() != nil {
					return fmt.Errorf("the watch has ended: %v", response.Err())
				}
				events += len(response.Events)
			}
			return nil
		}))
	})
}

func watchLargePut(t *trial) {
	value := strings.Repeat("v", 1_000_000)
	overlapping := func(i int) *watchRequest { return &watchRequest{Key: []byte("/k/"), RangeEnd: []byte(key(i + 1))} }
	s := t.openStream(t.client)
	check(s.create(t.n, overlapping))
	t.once("one-stream", t.n, func() error {
		return firstError(t.put(key(0), value), t.put("other", smallValue), s.awaitEvents(t.n))
	})
	s.close()
	// Each stream's response is in the memory of this program at the same time.
	streams := make([]*stream, min(t.n, 1000))
	each := t.n / len(streams)
	for at := range streams {
		streams[at] = t.openStream(t.client)
		check(streams[at].create(each, func(i int) *watchRequest { return overlapping(at*each + i) }))
	}
	t.once("many-streams", t.n, func() error {
		err := firstError(t.put(key(0), value), t.put("other", smallValue))
		for _, s := range streams {
			err = firstError(err, s.awaitEvents(each))
		}
		return err
	})
}

func watchLargeDelete(t *trial) {
	value := strings.Repeat("v", 50_000)
	keys := t.n * 20
	t.measure("fill", func() (int, error) {
		return repeat(keys, 16, time.Hour, func(i int) error { return t.put(key(i), value) })
	})
	s := t.openStream(t.client)
	check(s.create(1, func(int) *watchRequest {
		request := watchAll(0)
		request.PrevKv, request.Fragment = true, t.n > 1000 // a message has at most 2 GiB
		return request
	}))
	t.once("delete", t.n, func() error {
		return firstError(failure(t.client.Delete(t.ctx, "/k/", prefix)), t.put("other", smallValue), s.awaitEvents(keys))
	})
}

// A member may refuse watchers, but must then serve those that it has, and take writes.
func watchCrowd(t *trial) {
	s := t.openStream(t.client)
	s.mayBeRefused = true
	t.once("create", t.n, func() error { return s.create(t.n, watchPrefix) })
	t.idle("settle", 2)
	t.step("put", 1000, 16, func(i int) error { return t.put(key(i)+"/a", smallValue) })
	check(s.awaitEvents(1000))
}
