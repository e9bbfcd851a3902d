package main

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/client/v3/concurrency"
)

// contender wants a lock, or to win an election.
type contender struct {
	session          *session
	acquire, release func(context.Context) error
	// Closed when it has what it wants, or has given up.
	done chan struct{}
	err  error
}

// contest has a holder and one rival. With more rivals, timing would decide their order.
type contest struct {
	holder, rival *contender
	stopObserving context.CancelFunc
	// Closed when the observer of an election has seen the holder, the rival, or an end.
	sawHolder, sawRival, sawEnd chan struct{}
}

func (p *program) newContender(s step, value string) *contender {
	opened := p.newSession()
	if opened == nil {
		return nil
	}
	c := &contender{session: opened}
	if s.Kind == "lock" {
		mutex := concurrency.NewMutex(opened, p.key(s.Name))
		c.acquire, c.release = mutex.Lock, mutex.Unlock
	} else {
		election := concurrency.NewElection(opened, p.key(s.Name))
		c.acquire = func(ctx context.Context) error { return election.Campaign(ctx, value) }
		c.release = func(ctx context.Context) error {
			// An election forgets its key even if its resignation fails.
			key := fmt.Sprintf("%s/%x", p.key(s.Name), opened.Lease())
			if err := election.Resign(ctx); err != nil {
				return err
			}
			_, err := p.client.Delete(ctx, key)
			return err
		}
	}
	// etcd's client deadlocks if a creation is refused just as the last other watcher of its stream closes. A contender
	// creates its watch while the program goes on, so it has a stream of its own.
	alone := onStream(opened.Ctx(), s.Name+value)
	c.done = inBackground(func() {
		// Its requests can fail in a fault, but its watch must not just end.
		for c.err = c.acquire(alone); c.err != nil && opened.Ctx().Err() == nil; {
			if isFinal(c.err) || strings.HasPrefix(c.err.Error(), "lost watcher") {
				return
			}
			time.Sleep(200 * time.Millisecond)
			c.err = c.acquire(alone)
		}
	})
	return c
}

func (p *program) contend(s step) {
	c := &contest{holder: p.newContender(s, "holder")}
	if p.contests[s.Name] = c; c.holder == nil || !p.await("the holder of "+s.Name, c.holder.done, nil) {
		return
	}
	c.rival = p.newContender(s, "rival")
	if s.Kind == "election" {
		p.observe(s.Name, c)
		p.await("the first leader of "+s.Name, c.sawHolder, c.sawEnd)
	}
}

func (p *program) observe(name string, c *contest) {
	ctx, cancel := context.WithCancel(context.Background())
	c.stopObserving, c.sawHolder, c.sawRival = cancel, make(chan struct{}), make(chan struct{})
	saw := map[string]func(){
		"holder": sync.OnceFunc(func() { close(c.sawHolder) }), "rival": sync.OnceFunc(func() { close(c.sawRival) }),
	}
	c.sawEnd = inBackground(func() {
		for {
			for leader := range concurrency.NewElection(c.holder.session, p.key(name)).Observe(p.onSharedStream(ctx)) {
				saw[string(leader.Kvs[0].Value)]()
			}
			// It does not tell why it has ended, and a stale token is a good reason.
			if p.Password == "" || ctx.Err() != nil {
				return
			}
			p.stream.Add(1)
			time.Sleep(200 * time.Millisecond)
		}
	})
}

func (p *program) handOver(s step) {
	c := p.contests[s.Name]
	p.see("%s: the holder has the error %v, and its rival waits: %t", s.Name, c.holder.err, !isClosed(c.rival.done))
	if s.Kind == "release" {
		p.ensure("a release", c.holder.release)
	} else {
		p.closeSession(c.holder.session)
	}
	if !p.await("the rival of "+s.Name, c.rival.done, nil) {
		return
	}
	p.see("%s: the rival has the error %v", s.Name, c.rival.err)
	if c.stopObserving != nil {
		p.await("the second leader of "+s.Name, c.sawRival, c.sawEnd)
		p.see("%s: the observer has seen the rival: %t", s.Name, isClosed(c.sawRival))
		c.stopObserving()
	}
	p.closeSession(c.holder.session)
	p.closeSession(c.rival.session)
}
