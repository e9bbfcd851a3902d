package main

import (
	"context"
	"fmt"
	"sync/atomic"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// burst is a stream on the client's connection on which many creations are sent without waiting for responses. The
// client's own Watch would send only one at a time.
type burst struct {
	stream pb.Watch_WatchClient
	cancel context.CancelFunc
	count  int64
	// Closed when the first watch is created, and when it is cancelled.
	created, canceled chan struct{}
	// Closed when all others are created, when they have the last event, and when the stream has ended.
	allCreated, complete, ended chan struct{}
	// How many watches got the event that was written after their creation was sent.
	heard atomic.Int64
	err   error
}

func (b *burst) create(key string) {
	b.stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{
		CreateRequest: &pb.WatchCreateRequest{Key: []byte(key)},
	}})
}

func (p *program) openBurst(s step) {
	ctx, cancel := context.WithCancel(context.Background())
	b := &burst{cancel: cancel, count: int64(s.Count)}
	b.created, b.canceled = make(chan struct{}), make(chan struct{})
	b.allCreated, b.complete = make(chan struct{}), make(chan struct{})
	p.bursts[s.Name] = b
	if !p.ensure("a stream", func(context.Context) (err error) {
		b.stream, err = pb.NewWatchClient(p.client.ActiveConnection()).Watch(ctx)
		return err
	}) {
		return
	}
	b.ended = inBackground(b.receive)
	b.create(p.key("unused"))
	p.await("the first watch of "+s.Name, b.created, b.ended)
}

// receive counts on the ids that servers choose: 0, 1, 2 and so on.
func (b *burst) receive() {
	var created, complete int64
	for {
		response, err := b.stream.Recv()
		if b.err = err; err != nil {
			return
		}
		switch {
		case response.Created && (response.Canceled || response.WatchId != created):
			b.err = fmt.Errorf("creation %d has the response %v", created, response)
			return
		case response.Created:
			if created++; created == 1 {
				close(b.created)
			} else if created == b.count+1 {
				close(b.allCreated)
			}
		case response.Canceled:
			close(b.canceled)
		}
		for _, event := range response.Events {
			if string(event.Kv.Value) == "first" {
				b.heard.Add(1)
			} else if complete++; complete == b.count {
				close(b.complete)
			}
		}
	}
}

// burst returns when the creations have arrived, which the response to a later cancellation shows.
func (p *program) burst(s step) {
	b := p.bursts[s.Name]
	for range b.count {
		b.create(p.key(s.Name))
	}
	b.stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CancelRequest{CancelRequest: &pb.WatchCancelRequest{}}})
	p.await("a cancellation behind the creations of "+s.Name, b.canceled, b.ended)
}

func (p *program) endBurst(s step) {
	b := p.bursts[s.Name]
	defer b.cancel()
	put := func(value string, version int) bool {
		return p.ensure("a put", func(ctx context.Context) error {
			isNext := clientv3.Compare(clientv3.Version(p.key(s.Name)), "=", version)
			_, err := p.client.Txn(ctx).If(isNext).Then(clientv3.OpPut(p.key(s.Name), value)).Commit()
			return err
		})
	}
	if !put("first", 0) || !p.await("the creations of "+s.Name, b.allCreated, b.ended) || !put("last", 1) {
		return
	}
	p.await("the last events of "+s.Name, b.complete, b.ended)
	if isClosed(b.ended) {
		p.see("%s has ended: %v", s.Name, b.err)
	} else {
		p.see("%s: %d of %d watches got the write that was sent after them", s.Name, b.heard.Load(), b.count)
	}
}
