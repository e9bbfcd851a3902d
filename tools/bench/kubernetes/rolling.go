package main

import (
	"context"
	"flag"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

var restarts = flag.Int("restarts", 20, "restarts in the phase rolling")

// survive calls each member but one while it is away. The API servers' clients cannot tell which member failed a request.
func (c *cluster) survive(away *member, outage func()) {
	ctx, stop := context.WithCancel(bg)
	var group sync.WaitGroup
	for _, m := range c.members {
		if m != away {
			client := c.dial(m)
			lease := must(client.Grant(bg, 60)).ID
			group.Go(func() { callSurvivor(ctx, client, lease) })
		}
	}
	time.Sleep(200 * time.Millisecond)
	outage()
	stop()
	group.Wait()
}

// callSurvivor writes, reads and renews a lease until ctx ends. Then it checks that no write was applied twice.
func callSurvivor(ctx context.Context, client *clientv3.Client, lease clientv3.LeaseID) {
	defer client.Close()
	prefix := fmt.Sprintf("/survivors/%x/", lease)
	var number atomic.Int64
	var underWay sync.RWMutex
	offer := func(name string, rate float64, call func(context.Context) error) {
		at(ctx, rate, func(since time.Time) {
			underWay.RLock()
			defer underWay.RUnlock()
			if ctx.Err() == nil {
				limited, cancel := context.WithTimeout(bg, 30*time.Second)
				defer cancel()
				seen.add("survivor "+name, since, call(limited))
			}
		})
	}
	go offer("read", 5, func(ctx context.Context) error { _, err := client.Get(ctx, prefix); return err })
	go offer("renewal", 5, func(ctx context.Context) error { _, err := client.KeepAliveOnce(ctx, lease); return err })
	offer("write", *podRate/2, func(ctx context.Context) error {
		_, err := client.Put(ctx, fmt.Sprint(prefix, number.Add(1)), "", clientv3.WithLease(lease))
		return err
	})
	underWay.Lock()
	defer underWay.Unlock()
	for _, kv := range must(client.Get(bg, prefix, clientv3.WithPrefix())).Kvs {
		if kv.Version != 1 {
			panic(fmt.Sprintf("%s was written %d times", kv.Key, kv.Version))
		}
	}
	must(client.Revoke(bg, lease))
}

// roll restarts members with SIGTERM, the leader and a follower in turn.
func (c *cluster) roll(start func(*member, string), back func(*member)) {
	for i := range *restarts {
		m, follower := c.roles()
		if i%2 == 1 {
			m = follower
		}
		c.survive(m, func() {
			since := time.Now()
			m.stop()
			seen.add("stop", since, nil)
			start(m, "existing")
			back(m)
		})
	}
}
