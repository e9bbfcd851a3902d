package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// The keys that programs write and watch.
var dataKeys = []string{"a", "b", "c"}

type watch struct {
	step
	cancel context.CancelFunc
	closed chan struct{}
	// Guards the rest.
	sync.Mutex
	events []string
	// The revision of the last event, and the one for which `reached` is closed.
	revision, wanted int64
	reached          chan struct{}
	err              error
}

// watch returns when the client's Watch has.
func (p *program) watch(s step) {
	ctx, cancel := context.WithCancel(context.Background())
	w := &watch{step: s, cancel: cancel, closed: make(chan struct{}), reached: make(chan struct{})}
	p.watches[s.Name] = w
	key, options := p.key("data/"+s.Key), []clientv3.OpOption{}
	for option, isWanted := range map[*clientv3.OpOption]bool{
		new(clientv3.WithPrefix()): s.IsPrefix, new(clientv3.WithPrevKV()): s.PrevKV,
		new(clientv3.WithFilterPut()): s.Filter == "puts", new(clientv3.WithFilterDelete()): s.Filter == "deletes",
	} {
		if isWanted {
			options = append(options, *option)
		}
	}
	// A member that lags, and a client that resumes, may add earlier events to a watch "from now".
	start, skipped := int64(0), p.lastRevision
	switch s.Kind {
	case "past":
		start, skipped = p.firstRevision, p.firstRevision-1
	case "compacted":
		start, skipped = 1, 0
	case "foreign":
		key = "foreign"
	case "secret":
		key = "secret/" + p.Name
	case "leader":
		ctx = clientv3.WithRequireLeader(ctx)
	}
	var channel clientv3.WatchChan
	var breaks int64
	open := func(revision int64) {
		ctx := p.onSharedStream(ctx)
		if s.Kind == "secret" {
			ctx = onStream(ctx, "alone")
		}
		breaks = p.breaks.Load()
		channel = p.client.Watch(ctx, key, append(options, clientv3.WithRev(revision), clientv3.WithCreatedNotify())...)
	}
	if !p.await("the creation of "+s.Name, inBackground(func() { open(start) }), nil) {
		return
	}
	go func() {
		defer close(w.closed)
		for {
			wasCreated := w.follow(channel, skipped, p.previousValue)
			mayHaveLoggedIn := p.Password != "" && (!wasCreated || breaks%2 == 1 || breaks != p.breaks.Load())
			if isStaleToken(w.err) {
				p.stream.Add(1)
			} else if !mayHaveLoggedIn || !w.mayHaveFailedToLogIn() {
				return
			}
			time.Sleep(200 * time.Millisecond)
			open(max(w.revision, skipped) + 1)
		}
	}()
}

// mayHaveFailedToLogIn looks at its error. The client logs in once for each new stream, and if a fault prevents that,
// it closes the stream's watches.
func (w *watch) mayHaveFailedToLogIn() bool {
	isRefused := strings.HasSuffix(fmt.Sprint(w.err), "permission denied")
	return w.err != nil && !isRefused && !isFinal(w.err) && !(w.Kind == "leader" && errors.Is(w.err, rpctypes.ErrNoLeader))
}

// countBreak is a step before and after each fault that may break the program's streams.
func (p *program) countBreak(step) { p.breaks.Add(1) }

// previousValue asks etcd for a value that it has left out of an event. etcd starts a watch before it notes that the
// watch wants previous values, so the first events may lack them. The server under test gets no such help.
func (p *program) previousValue(event *clientv3.Event) *mvccpb.KeyValue {
	if event.PrevKv != nil || event.IsCreate() || !etcdServes.Load() {
		return event.PrevKv
	}
	var previous *mvccpb.KeyValue
	err := repeat(func(ctx context.Context) error {
		response, err := p.client.Get(ctx, string(event.Kv.Key), clientv3.WithRev(event.Kv.ModRevision-1))
		if err == nil && len(response.Kvs) > 0 {
			previous = response.Kvs[0]
		}
		return err
	})
	if err != nil {
		return &mvccpb.KeyValue{Value: []byte(err.Error())}
	}
	return previous
}

func (w *watch) follow(
	channel clientv3.WatchChan, skipped int64, previousValue func(*clientv3.Event) *mvccpb.KeyValue,
) (wasCreated bool) {
	var err error
	for response := range channel {
		if err == nil {
			err = response.Err()
		}
		wasCreated = wasCreated || response.Created && !response.Canceled
		if w.PrevKV {
			for _, event := range response.Events {
				event.PrevKv = previousValue(event)
			}
		}
		w.Lock()
		for _, event := range response.Events {
			if event.Kv.ModRevision > skipped {
				name := event.Kv.Key[strings.LastIndex(string(event.Kv.Key), "/")+1:]
				w.events = append(w.events, fmt.Sprintf("%v %s=%s(%s)", event.Type, name, event.Kv.Value, event.PrevKv.GetValue()))
				w.revision = event.Kv.ModRevision
			}
		}
		w.signal()
		w.Unlock()
	}
	w.err = err
	return wasCreated
}

func (w *watch) signal() {
	if w.wanted != 0 && w.revision >= w.wanted {
		w.wanted = 0
		close(w.reached)
	}
}

// endWatch causes events that the watch must get last, and waits for them.
func (p *program) endWatch(s step) {
	w := p.watches[s.Name]
	p.write(step{Puts: dataKeys})
	if w.Filter != "deletes" {
		p.write(step{Deletes: dataKeys})
	}
	w.Lock()
	w.wanted = p.lastRevision
	w.signal()
	w.Unlock()
	p.await("the last event of "+s.Name, w.reached, w.closed)
	if isClosed(w.closed) {
		p.see("%s has closed: %v", s.Name, w.err)
	}
	w.cancel()
	w.Lock()
	defer w.Unlock()
	p.see("%s got %s", s.Name, strings.Join(w.events, ", "))
}

// awaitClose is for watches that must end by themselves.
func (p *program) awaitClose(s step) {
	if w := p.watches[s.Name]; p.await("the end of "+s.Name, w.closed, nil) {
		p.see("%s has closed: %v", s.Name, w.err)
	}
}

// revokedWatch must end with the error that etcd has for a new watch without the right.
func (p *program) revokedWatch(s step) {
	s.Kind = "secret"
	p.watch(s)
	err := repeat(func(ctx context.Context) error {
		_, err := p.root().RoleRevokePermission(ctx, "app", "secret/"+p.Name, "")
		return err
	})
	if err != nil && !isFinal(err) {
		p.see("the revocation failed: %v", err)
	}
	// etcd checks a new watch at once, so a member that lags may still accept one.
	for !p.endsRevokedWatches && !p.isStuck && !p.watches[s.Name].closesSoon() {
		p.watches[s.Name].cancel()
		p.watch(s)
	}
	p.awaitClose(s)
}

func (w *watch) closesSoon() bool {
	select {
	case <-w.closed:
		return true
	case <-time.After(300 * time.Millisecond):
		return false
	}
}
