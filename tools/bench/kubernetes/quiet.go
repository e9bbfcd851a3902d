package main

import (
	"context"
	"flag"
	"fmt"
	"math/rand"
	"strings"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const quietPhases = "started,rest,warm"

var quiet = flag.Bool("quiet", false, "run one light client instead, with the phases started, rest, warm and aged")

// How long the members have run when the phase "aged" measures.
const age = 10 * time.Minute

// A lightClient sends one request at a time, with pauses, and has a watcher at each follower.
type lightClient struct {
	leader    *clientv3.Client
	followers []*clientv3.Client
	events    []clientv3.WatchChan
	turn      int
}

func newLightClient(ctx context.Context, c *cluster) *lightClient {
	l := &lightClient{}
	leader, _ := c.roles()
	for _, m := range c.members {
		client := c.dial(m)
		context.AfterFunc(ctx, func() { client.Close() })
		if m == leader {
			l.leader = client
			continue
		}
		events := client.Watch(ctx, "watched", clientv3.WithCreatedNotify())
		<-events
		l.followers, l.events = append(l.followers, client), append(l.events, events)
	}
	return l
}

// run sends each kind of request in turn. It changes the follower seldom, as a client does.
func (l *lightClient) run(length time.Duration) {
	put := func(client *clientv3.Client, key string) { must(client.Put(bg, key, value(2000))) }
	timed := func(name string, request func()) {
		time.Sleep(time.Duration(rand.Intn(15)) * time.Millisecond)
		since := time.Now()
		request()
		seen.add(name, since, nil)
	}
	for end := time.Now().Add(length); time.Now().Before(end); l.turn++ {
		timed("leader put", func() { put(l.leader, "key") })
		timed("follower put", func() { put(l.followers[l.turn/50%len(l.followers)], "key") })
		timed("watched put", func() {
			put(l.leader, "watched")
			for _, events := range l.events {
				if len((<-events).Events) != 1 {
					panic("a watcher has missed its event")
				}
			}
		})
	}
}

// warmUp sends the requests of a busy hour to all members, and leaves nothing behind.
func (l *lightClient) warmUp() {
	ctx, stop := context.WithCancel(bg)
	clients := append([]*clientv3.Client{l.leader}, l.followers...)
	for _, client := range clients {
		events := client.Watch(ctx, "warm/", clientv3.WithPrefix())
		go func() {
			for range events {
			}
		}()
	}
	var n atomic.Int64
	crowd(64, func() bool { return n.Load() < *warmup }, func(time.Time) {
		i := n.Add(1)
		must(clients[i%int64(len(clients))].Put(bg, fmt.Sprint("warm/", i%100), value(2000)))
	})
	stop()
	revision := must(l.leader.Delete(bg, "warm/", clientv3.WithPrefix())).Header.Revision
	must(l.leader.Compact(bg, revision, clientv3.WithCompactPhysical()))
	time.Sleep(10 * time.Second)
}

func runQuiet(c *cluster, startAll func(time.Duration)) {
	if *pods > 0 {
		c.fill(&kind{name: "pod", prefix: "/registry/pods/", size: *podBytes, revisions: make([]atomic.Int64, *pods)}, 0)
		startAll(patience)
	}
	started, length := time.Now(), time.Duration(*seconds)*time.Second
	ctx, stop := context.WithCancel(bg)
	defer stop()
	client := newLightClient(ctx, c)
	for _, name := range strings.Split(*phases, ",") {
		phase := func() { client.run(length) }
		switch name {
		case "rest":
			time.Sleep(10 * time.Second)
			phase = func() { time.Sleep(length) }
		case "warm":
			client.warmUp()
		case "aged":
			client.run(age - time.Since(started))
		}
		measure(c, name, phase, func() {})
	}
}
