// Runs the Kubernetes API machinery (CustomResourceDefinitions on the generic API server) on an etcd, and checks what
// clients see.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"google.golang.org/grpc/grpclog"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
)

type obj = unstructured.Unstructured

var (
	ctx     = context.Background()
	crds    = schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}
	spaces  = schema.GroupVersionResource{Group: "demo.example.com", Version: "v1", Resource: "spaces"}
	deploys = schema.GroupVersionResource{Group: "demo.example.com", Version: "v1", Resource: "deploys"}
	filler  = strings.Repeat("0123456789abcdef", 120) // with the managed fields about 2 KB
	failed  int
	began   = time.Now()
)

func must(err error) {
	if err != nil {
		panic(err)
	}
}

// check prints a line with PASS or FAIL, and counts the latter.
func check(ok bool, format string, a ...any) bool {
	word := "PASS"
	if !ok {
		word = "FAIL"
		failed++
	}
	fmt.Printf("%s %5.1fs %s\n", word, time.Since(began).Seconds(), fmt.Sprintf(format, a...))
	return ok
}

func noted(format string, a ...any) {
	fmt.Printf("info %5.1fs %s\n", time.Since(began).Seconds(), fmt.Sprintf(format, a...))
}

func parse(s string) *obj {
	o := &obj{}
	must(json.Unmarshal([]byte(s), &o.Object))
	return o
}

func deploy(ns, name string, replicas int) *obj {
	return parse(fmt.Sprintf(`{"apiVersion":"demo.example.com/v1","kind":"Deploy","metadata":{"namespace":%q,"name":%q,"labels":{"app":%q}},
"spec":{"replicas":%d,"filler":%q}}`, ns, name, ns, replicas, filler))
}

// makeTypes defines a cluster-wide type that stands for namespaces, and a namespaced one, with status and scale, that
// stands for deployments.
func makeTypes(d dynamic.Interface) {
	for _, t := range []struct{ plural, kind, scope string }{{"spaces", "Space", "Cluster"}, {"deploys", "Deploy", "Namespaced"}} {
		_, err := d.Resource(crds).Create(ctx, parse(fmt.Sprintf(`{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
"metadata":{"name":"%s.demo.example.com"},"spec":{"group":"demo.example.com","scope":%q,"names":{"plural":%q,"singular":%q,"kind":%q,"listKind":%q},
"versions":[{"name":"v1","served":true,"storage":true,"subresources":{"status":{},"scale":{"specReplicasPath":".spec.replicas","statusReplicasPath":".status.replicas"}},
"schema":{"openAPIV3Schema":{"type":"object","properties":{"spec":{"type":"object","properties":{"replicas":{"type":"integer","minimum":0},"filler":{"type":"string"}}},
"status":{"type":"object","properties":{"replicas":{"type":"integer"}}}}}}}]}}`, t.plural, t.scope, t.plural, strings.ToLower(t.kind), t.kind, t.kind+"List")), opts.create)
		must(err)
	}
	for _, r := range []schema.GroupVersionResource{spaces, deploys} {
		eventually(30*time.Second, func() bool { _, err := d.Resource(r).List(ctx, opts.list); return err == nil })
	}
}

func eventually(limit time.Duration, f func() bool) bool {
	for until := time.Now().Add(limit); !f(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(until) {
			return false
		}
	}
	return true
}

func main() {
	etcd := flag.String("etcd", "", "the store's binary")
	api := flag.String("apiserver", "", "the API server's binary")
	certs := flag.String("certs", "", "a folder with ca.pem, all.pem and all.key")
	dir := flag.String("dir", "", "an empty folder for data and logs")
	members := flag.Int("members", 1, "1, or 3 with TLS")
	objects := flag.Int("objects", 3000, "how many objects there are")
	seconds := flag.Int("seconds", 20, "how long informers run while there are writes and kills")
	gates := flag.String("gates", "", "feature gates of the API server; EtcdRangeStream=false lists as Kubernetes 1.36 and before do")
	flag.Parse()
	grpclog.SetLoggerV2(grpclog.NewLoggerV2(io.Discard, io.Discard, io.Discard))
	tls := ""
	if *members > 1 {
		tls = *certs
	}
	defer func() {
		if e := recover(); e != nil {
			check(false, "the run stopped by: %v", e)
		}
		if failed > 0 {
			fmt.Printf("%d checks failed\n", failed)
			os.Exit(1)
		}
		fmt.Println("all checks passed")
	}()
	s := newStore(*etcd, *dir, tls, *members)
	s.leader()
	a := newAPIServer(*api, *dir, *certs, s, "--etcd-compaction-interval=8s", "-v=2", "--feature-gates="+*gates)
	a.ready()
	d, err := dynamic.NewForConfig(a.config)
	must(err)
	check(true, "the API server starts on %d member(s)", *members)
	makeTypes(d)
	objectsAndConflicts(d)
	listsAndRevisions(s, a, d, *objects)
	watches(d)
	informersUnderFire(s, a, d, *seconds)
	metrics(a, d, !strings.Contains(*gates, "EtcdRangeStream=false"))
	cpu, rss := s.usage()
	noted("the store used %.1f s of CPU and has %d MB", cpu.Seconds(), rss)
	a.end(15)
	s.stop()
}
