package main

import (
	"context"
	"errors"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// Seconds. A session is renewed after a third of that, so the rest outlasts a program's patience.
const sessionTTL = 300

type session = concurrency.Session

func (p *program) grant(ttl int64) (id clientv3.LeaseID, ok bool) {
	ok = p.ensure("a grant", func(ctx context.Context) error {
		response, err := p.client.Grant(ctx, ttl)
		if err == nil {
			id = response.ID
		}
		return err
	})
	return id, ok
}

// newSession waits for the first renewal, which shows that the client's one stream of renewals still works.
func (p *program) newSession() *session {
	id, ok := p.grant(sessionTTL)
	if !ok {
		return nil
	}
	renewals := must(p.client.KeepAlive(context.Background(), id))
	if !p.await("a renewal", inBackground(func() { <-renewals }), nil) {
		return nil
	}
	return must(concurrency.NewSession(p.client, concurrency.WithLease(id), concurrency.WithTTL(sessionTTL)))
}

func (p *program) closeSession(s *session) bool {
	s.Orphan()
	return p.ensure("a revocation", func(ctx context.Context) error {
		if _, err := p.client.Revoke(ctx, s.Lease()); !errors.Is(err, rpctypes.ErrLeaseNotFound) {
			return err
		}
		return nil
	})
}

func (p *program) putLeased(ctx context.Context, name string, id clientv3.LeaseID) error {
	_, err := p.client.Put(ctx, p.key(name), "", clientv3.WithLease(id))
	return err
}

func (p *program) count(name string) (count int64) {
	p.ensure("a count", func(ctx context.Context) error {
		response, err := p.client.Get(ctx, p.key(name), clientv3.WithPrefix(), clientv3.WithCountOnly())
		if err == nil {
			count = response.Count
		}
		return err
	})
	return count
}

func (p *program) session(s step) {
	if opened := p.newSession(); opened != nil {
		p.sessions[s.Name] = opened
		p.ensure("a put", func(ctx context.Context) error { return p.putLeased(ctx, s.Name+"/", opened.Lease()) })
	}
}

func (p *program) endSession(s step) {
	opened := p.sessions[s.Name]
	p.see("%s is done: %t; keys: %d", s.Name, opened.Ctx().Err() != nil, p.count(s.Name+"/"))
	p.ensure("a renewal", func(ctx context.Context) error {
		_, err := p.client.KeepAliveOnce(ctx, opened.Lease())
		return err
	})
	p.closeSession(opened)
	p.see("%s is closed; keys: %d", s.Name, p.count(s.Name+"/"))
}

// expiringLease waits until a lease that nobody renews has taken its key away.
func (p *program) expiringLease(s step) {
	id, ok := p.grant(1)
	if !ok {
		return
	}
	// It may have expired already.
	repeat(func(ctx context.Context) error { return p.putLeased(ctx, s.Name+"/", id) })
	for end := time.Now().Add(patience); p.count(s.Name+"/") > 0 && time.Now().Before(end); {
		time.Sleep(500 * time.Millisecond)
	}
	p.see("%s has expired; keys: %d", s.Name, p.count(s.Name+"/"))
}
