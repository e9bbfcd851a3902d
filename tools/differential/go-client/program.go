package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"runtime/pprof"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/metadata"
)

// After this long, a program stops waiting for what must happen. A quiet machine needs a second or two beyond a fault.
const patience = 3 * time.Minute

type connection struct {
	Name, User, Password, Cert, Key, CA string
	Endpoints                           []string
}

func (c connection) dial() *clientv3.Client {
	config := clientv3.Config{
		Endpoints: c.Endpoints, Username: c.User, Password: c.Password, DialTimeout: patience, Logger: zap.NewNop(),
		// By default, a client can take many seconds to notice that a member is back.
		DialOptions: []grpc.DialOption{grpc.WithConnectParams(grpc.ConnectParams{
			Backoff: backoff.Config{BaseDelay: time.Second, Multiplier: 1, MaxDelay: time.Second}, MinConnectTimeout: patience,
		})},
	}
	if c.Cert != "" {
		config.TLS = must(transport.TLSInfo{CertFile: c.Cert, KeyFile: c.Key, TrustedCAFile: c.CA}.ClientConfig())
	}
	var client *clientv3.Client
	// It logs in, which an election can prevent.
	must(0, repeat(func(context.Context) (err error) {
		client, err = clientv3.New(config)
		return err
	}))
	return client
}

// program is an application with its own client and keys. It takes one step at a time, and notes only what does not
// depend on timing: no revisions, no ids, and no errors after which an application has to try again.
type program struct {
	connection
	client             *clientv3.Client
	root               func() *clientv3.Client
	endsRevokedWatches bool
	seen               []string
	isStuck            bool
	// The number of its writes, and the revisions of the first and the last.
	writes                      int
	firstRevision, lastRevision int64
	// Watches with the same number share a stream.
	stream atomic.Int64
	// Odd during a fault that may break its streams.
	breaks   atomic.Int64
	watches  map[string]*watch
	bursts   map[string]*burst
	sessions map[string]*session
	contests map[string]*contest
}

func newProgram(c connection, root func() *clientv3.Client, endsRevokedWatches bool) *program {
	p := &program{
		connection: c, client: c.dial(), root: root, endsRevokedWatches: endsRevokedWatches,
		watches: map[string]*watch{}, bursts: map[string]*burst{}, sessions: map[string]*session{}, contests: map[string]*contest{},
	}
	p.write(step{})
	p.firstRevision = p.lastRevision
	return p
}

func (p *program) take(s step) {
	if p.isStuck {
		return
	}
	start := time.Now()
	operations[s.Op](p, s)
	if took := time.Since(start); took > patience/2 {
		log.Printf("program %s at %v took %v for %+v", p.Name, p.Endpoints, took, s)
	}
}

func (p *program) see(format string, values ...any) {
	p.seen = append(p.seen, fmt.Sprintf(format, values...))
}

func (p *program) key(name string) string { return "app/" + p.Name + "/" + name }

// await ends the program if none of the channels is ready in time.
func (p *program) await(what string, done, other <-chan struct{}) bool {
	select {
	case <-done:
	case <-other:
	case <-time.After(patience):
		p.see("waited in vain for %s", what)
		// Shows whether the client waits for a response, for an event, or for itself.
		pprof.Lookup("goroutine").WriteTo(log.Writer(), 1)
		p.isStuck = true
	}
	return !p.isStuck
}

// isFinal tells the errors that a repetition would not cure.
func isFinal(err error) bool {
	final := []error{
		rpctypes.ErrPermissionDenied, rpctypes.ErrCompacted, rpctypes.ErrFutureRev, rpctypes.ErrLeaseNotFound,
		rpctypes.ErrDuplicateKey, rpctypes.ErrPermissionNotGranted,
	}
	return slices.ContainsFunc(final, func(each error) bool { return errors.Is(err, each) })
}

// repeat returns the error of the last attempt. Attempts get more and more time.
func repeat(attempt func(context.Context) error) error {
	end := time.Now().Add(patience)
	for timeout := 3 * time.Second; ; timeout += time.Second {
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		err := attempt(ctx)
		cancel()
		if err == nil || isFinal(err) || time.Now().After(end) {
			return err
		}
		time.Sleep(200 * time.Millisecond)
	}
}

// ensure ends the program if the attempts fail.
func (p *program) ensure(what string, attempt func(context.Context) error) bool {
	if err := repeat(attempt); err != nil {
		p.see("%s failed: %v", what, err)
		p.isStuck = true
	}
	return !p.isStuck
}

func onStream(ctx context.Context, name string) context.Context {
	return metadata.AppendToOutgoingContext(ctx, "stream", name)
}

// onSharedStream is for watches. A stream keeps its first token, so the program takes another when that is refused.
func (p *program) onSharedStream(ctx context.Context) context.Context {
	return onStream(ctx, fmt.Sprint(p.stream.Load()))
}

// isStaleToken tells whether the creation of a watch was refused because of its stream's token.
func isStaleToken(err error) bool {
	text := fmt.Sprint(err)
	return strings.HasPrefix(text, "rpc error") &&
		(strings.HasSuffix(text, "invalid auth token") || strings.HasSuffix(text, "revision of auth store is old"))
}

// write is a transaction that takes effect once, however often it is sent.
func (p *program) write(s step) {
	counter := p.key("writes")
	operations := []clientv3.Op{clientv3.OpPut(counter, "")}
	for _, key := range s.Puts {
		operations = append(operations, clientv3.OpPut(p.key("data/"+key), strconv.Itoa(p.writes)))
	}
	for _, key := range s.Deletes {
		operations = append(operations, clientv3.OpDelete(p.key("data/"+key)))
	}
	p.ensure("a write", func(ctx context.Context) error {
		isNext := clientv3.Compare(clientv3.Version(counter), "=", p.writes)
		response, err := p.client.Txn(ctx).If(isNext).Then(operations...).Else(clientv3.OpGet(counter)).Commit()
		if err != nil {
			return err
		}
		p.lastRevision = response.Header.Revision
		if !response.Succeeded {
			found := response.Responses[0].GetResponseRange().Kvs
			if len(found) == 0 || found[0].Version != int64(p.writes+1) {
				p.see("write %d finds %v", p.writes, found)
				return nil
			}
			p.lastRevision = found[0].ModRevision
		}
		return nil
	})
	p.writes++
}

// get leaves all repetitions to the client, unless that may have to log in.
func (p *program) get(step) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	var response *clientv3.GetResponse
	attempt := func(ctx context.Context) (err error) {
		response, err = p.client.Get(ctx, p.key("data/"), clientv3.WithPrefix())
		return err
	}
	err := attempt(ctx)
	if err != nil && ctx.Err() == nil && p.Password != "" {
		err = repeat(attempt)
	}
	if err != nil {
		p.see("get failed: %v", err)
		return
	}
	var pairs []string
	for _, kv := range response.Kvs {
		pairs = append(pairs, fmt.Sprintf("%s=%s version %d", kv.Key, kv.Value, kv.Version))
	}
	p.see("get: %v", pairs)
}

func (p *program) refused(s step) {
	key := p.key("other")
	operations := map[string][]clientv3.Op{
		"foreign":   {clientv3.OpPut("foreign", "")},
		"lease":     {clientv3.OpPut(key, "", clientv3.WithLease(1))},
		"twice":     {clientv3.OpPut(key, ""), clientv3.OpPut(key, "")},
		"compacted": {clientv3.OpGet(key, clientv3.WithRev(1))},
		"future":    {clientv3.OpGet(key, clientv3.WithRev(1<<40))},
	}[s.Kind]
	p.see("transaction (%s): %v", s.Kind, repeat(func(ctx context.Context) error {
		_, err := p.client.Txn(ctx).Then(operations...).Commit()
		return err
	}))
}
