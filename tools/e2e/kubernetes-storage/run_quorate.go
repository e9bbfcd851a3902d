// run.sh copies this file into Kubernetes' package of the same name.
package testserver

import (
	"bytes"
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"os"
	"sync"
	"syscall"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/kubernetes"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"
	recorders "k8s.io/apiserver/pkg/storage/testing"
	"quorate.dev/launch"
)

// Held from choosing free ports until the server listens on them.
var starting sync.Mutex

// RunEtcd runs the program in QUORATE_PROGRAM until the test ends, and returns a client of it. For each server that
// turns out to be Quorate, it adds the folder of the test's package to the file in QUORATE_STARTS.
func RunEtcd(t testing.TB, config *embed.Config) *kubernetes.Client {
	t.Helper()
	starting.Lock()
	defer starting.Unlock()
	if config == nil {
		config = NewTestConfig(t)
	}
	endpoint := config.AdvertiseClientUrls[0].String()
	security, err := config.ClientTLSInfo.ClientConfig()
	must(t, err)
	startProgram(t, flagsOf(config))
	awaitQuorate(t, endpoint, security)
	recordStart(t)

	client, err := kubernetes.New(clientv3.Config{Endpoints: []string{endpoint}, TLS: security, Logger: zap.NewNop()})
	must(t, err)
	// Some tests count the requests that the storage layer sends.
	lists := recorders.NewKubernetesRecorder(client.Kubernetes)
	client.Kubernetes, client.KV = lists, recorders.NewKVRecorder(client.KV, lists)
	return client
}

// The settings that the tests change.
func flagsOf(config *embed.Config) []string {
	flags := launch.Member{
		Name: config.Name, DataDir: config.Dir, InitialCluster: config.InitialCluster,
		ClientURL: config.AdvertiseClientUrls[0].String(), PeerURL: config.AdvertisePeerUrls[0].String(),
	}.Flags("--unsafe-no-fsync", "--log-level=warn", fmt.Sprint("--quota-backend-bytes=", config.QuotaBackendBytes),
		"--listen-client-urls="+config.ListenClientUrls[0].String(), "--listen-peer-urls="+config.ListenPeerUrls[0].String())
	if interval := config.WatchProgressNotifyInterval; interval > 0 {
		flags = append(flags, "--watch-progress-notify-interval="+interval.String())
	}
	if files := config.ClientTLSInfo; !files.Empty() {
		flags = append(flags, "--cert-file="+files.CertFile, "--key-file="+files.KeyFile, "--trusted-ca-file="+files.TrustedCAFile)
	}
	return flags
}

func startProgram(t testing.TB, flags []string) {
	log := t.TempDir() + "/log"
	program, err := launch.Start(log, os.Getenv("QUORATE_PROGRAM"), flags...)
	must(t, err)
	t.Cleanup(func() {
		if end := program.Stop(syscall.SIGKILL); end.Exited() {
			t.Errorf("the server ended by itself: %v", end)
		}
		if t.Failed() {
			text, _ := os.ReadFile(log)
			t.Logf("the server's log:\n%s", text)
		}
	})
}

func awaitQuorate(t testing.TB, endpoint string, security *tls.Config) {
	web := http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{TLSClientConfig: security, DisableKeepAlives: true}}
	hasText := func(path, text string) bool {
		response, err := web.Get(endpoint + path)
		if err != nil {
			return false
		}
		defer response.Body.Close()
		body, _ := io.ReadAll(response.Body)
		return bytes.Contains(body, []byte(text))
	}
	for deadline := time.Now().Add(time.Minute); !hasText("/health", `"health":"true"`); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("the server at %s is not healthy after a minute", endpoint)
		}
	}
	if !hasText("/metrics", "quorate_build_info") {
		t.Fatalf("the server at %s is not Quorate", endpoint)
	}
}

func recordStart(t testing.TB) {
	folder, err := os.Getwd()
	must(t, err)
	starts, err := os.OpenFile(os.Getenv("QUORATE_STARTS"), os.O_APPEND|os.O_WRONLY, 0)
	must(t, err)
	defer starts.Close()
	_, err = fmt.Fprintln(starts, folder)
	must(t, err)
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
