package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"golang.org/x/sys/unix"
	"quorate.dev/launch"
)

// A setup says how the members of a case are started.
type setup struct {
	three   bool     // three members instead of one
	distant bool     // messages between members are delayed
	token   string   // "simple" or "jwt" turns authentication on
	tls     string   // "ecdsa" or "rsa" turns TLS with client certificates on
	flags   []string // further flags

	memoryMB int // for a server that has --memory-limit; a step fails if a member takes more
}

// A process is a member or a proxy.
type process struct {
	name, url string
	args      []string
	running   *launch.Process
}

type cluster struct {
	setup     setup
	folder    string
	url       string // where clients connect
	tls       *tls.Config
	processes []*process
	ended     time.Duration // CPU time of processes that have ended
	mutex     sync.Mutex
	closers   []func() error
}

// freeAddress stays below the ports that the system gives to outgoing connections.
func freeAddress() string {
	for *lastPort < 32000 {
		*lastPort++
		if listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", *lastPort)); err == nil {
			listener.Close()
			return listener.Addr().String()
		}
	}
	panic("no free port")
}

func (c *cluster) start() {
	check(os.MkdirAll(c.folder, 0o700))
	scheme, shared := "http://", []string{"--quota-backend-bytes=8589934592"}
	if *profile != "" {
		shared = append(shared, "--enable-pprof")
	}
	if c.setup.memoryMB > 0 {
		if help, _ := exec.Command(*bin, "--help").CombinedOutput(); strings.Contains(string(help), "--memory-limit") {
			shared = append(shared, fmt.Sprintf("--memory-limit=%dMiB", c.setup.memoryMB))
		} else {
			c.setup.memoryMB = 0
		}
	}
	if c.setup.tls != "" {
		scheme, shared = "https://", append(shared, c.writeCertificates()...)
	}
	if c.setup.token == "jwt" {
		shared = append(shared, c.writeTokenKey())
	}
	names := []string{"m1"}
	if c.setup.three {
		names = append(names, "m2", "m3")
		shared = append(shared, "--election-timeout=3000")
	}
	var peers []string
	for _, name := range names {
		url, listen := scheme+freeAddress(), freeAddress()
		advertise := listen
		if c.setup.distant {
			advertise = c.delayTo(listen)
		}
		peers = append(peers, name+"=http://"+advertise)
		c.processes = append(c.processes, &process{name: name, url: url, args: []string{
			"--name=" + name, "--data-dir=" + filepath.Join(c.folder, name),
			"--listen-client-urls=" + url, "--advertise-client-urls=" + url,
			"--listen-peer-urls=http://" + listen, "--initial-advertise-peer-urls=http://" + advertise,
		}})
	}
	shared = append(append(shared, "--initial-cluster="+strings.Join(peers, ",")), c.setup.flags...)
	for _, p := range c.processes {
		p.args = append(p.args, shared...)
		c.launch(p)
	}
	c.url = c.processes[0].url
	for _, p := range c.processes {
		if isLeader := c.await(p); !isLeader {
			c.url = p.url
		}
	}
}

func (c *cluster) launch(p *process) {
	p.running = must(launch.Start(filepath.Join(c.folder, p.name+".log"), *bin, p.args...))
}

func (c *cluster) stop(p *process, signal syscall.Signal) {
	if p.running == nil {
		return
	}
	c.ended += p.cpu()
	p.running.Stop(signal)
	p.running = nil
}

// await waits until the process answers a linearizable read, and tells whether it leads.
func (c *cluster) await(p *process) (isLeader bool) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	for ; ctx.Err() == nil; time.Sleep(20 * time.Millisecond) {
		if conn, err := net.Dial("tcp", address(p.url)); err == nil {
			conn.Close()
			break
		}
	}
	client := must(c.connect(p.url, "", ""))
	defer client.Close()
	for failure(client.Get(ctx, "none")) != nil {
		check(ctx.Err())
		time.Sleep(20 * time.Millisecond)
	}
	status := must(client.Status(ctx, p.url))
	return status.Leader == status.Header.MemberId
}

func address(url string) string { return url[strings.Index(url, "//")+2:] }

func (c *cluster) connect(url, user, password string) (*clientv3.Client, error) {
	return clientv3.New(clientv3.Config{Endpoints: []string{url}, TLS: c.tls, Username: user, Password: password, Logger: zap.NewNop()})
}

// dial returns a client that is closed at the end of the case.
func (c *cluster) dial(user, password string) *clientv3.Client {
	client := must(c.connect(c.url, user, password))
	c.atEnd(client.Close)
	return client
}

func (c *cluster) atEnd(closer func() error) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.closers = append(c.closers, closer)
}

// close ends all processes and removes their data. Logs and profiles stay.
func (c *cluster) close() {
	for _, p := range c.processes {
		c.stop(p, syscall.SIGKILL)
		os.RemoveAll(filepath.Join(c.folder, p.name))
	}
	for _, closer := range c.closers {
		closer()
	}
}

// cpu reads the clock that clock_getcpuclockid(3) names, which counts all threads of the process.
func (p *process) cpu() time.Duration {
	var now unix.Timespec
	if p.running == nil || unix.ClockGettime(int32(^p.running.Pid<<3|2), &now) != nil {
		return 0
	}
	return time.Duration(now.Nano())
}

func (c *cluster) cpu() time.Duration {
	sum := c.ended
	for _, p := range c.processes {
		sum += p.cpu()
	}
	return sum
}

// mainThreadCPU leaves out helper threads, such as those that compile, collect garbage or wait for the disk.
func (c *cluster) mainThreadCPU() time.Duration {
	return time.Duration(c.sumOfProcFile("schedstat", ""))
}

// memoryMB is the anonymous resident memory of all processes.
func (c *cluster) memoryMB() int { return c.sumOfProcFile("status", "RssAnon:") / 1024 }

// sumOfProcFile adds up, for all running processes, the number that follows label in one of their files in /proc.
func (c *cluster) sumOfProcFile(file, label string) int {
	sum := 0
	for _, p := range c.processes {
		if p.running == nil {
			continue
		}
		text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/%s", p.running.Pid, file))
		_, rest, _ := strings.Cut(string(text), label)
		number := 0
		fmt.Sscan(rest, &number)
		sum += number
	}
	return sum
}
