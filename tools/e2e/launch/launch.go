// Package launch starts and stops servers for the tests and benchmarks that are written in Go.
package launch

import (
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"
)

// How long a process may take to end before it is killed.
const stopTimeMax = time.Minute

// Member says where a member of Quorate or etcd lives.
type Member struct{ Name, DataDir, ClientURL, PeerURL, InitialCluster string }

// Flags are those of the member, followed by more, which take precedence.
func (m Member) Flags(more ...string) []string {
	return append([]string{
		"--name=" + m.Name, "--data-dir=" + m.DataDir, "--initial-cluster=" + m.InitialCluster,
		"--listen-client-urls=" + m.ClientURL, "--advertise-client-urls=" + m.ClientURL,
		"--listen-peer-urls=" + m.PeerURL, "--initial-advertise-peer-urls=" + m.PeerURL,
	}, more...)
}

// MutualTLS are the flags with which clients and peers need a certificate.
func MutualTLS(cert, key, authority string) (flags []string) {
	for _, p := range []string{"--", "--peer-"} {
		flags = append(flags, p+"cert-file="+cert, p+"key-file="+key, p+"trusted-ca-file="+authority, p+"client-cert-auth")
	}
	return flags
}

// Process is a program that was started. It is killed when the thread that started it ends.
type Process struct {
	Pid  int
	Log  string
	cmd  *exec.Cmd
	done chan struct{}
}

// Start runs a program, and appends its output to the file log.
func Start(log, program string, args ...string) (*Process, error) {
	out, err := os.OpenFile(log, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return nil, err
	}
	defer out.Close()
	cmd := exec.Command(program, args...)
	cmd.Stdout, cmd.Stderr = out, out
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	p := &Process{cmd.Process.Pid, log, cmd, make(chan struct{})}
	go func() { cmd.Wait(); close(p.done) }()
	return p, nil
}

// Stop sends a signal, and returns how the process has ended.
func (p *Process) Stop(signal syscall.Signal) *os.ProcessState {
	p.cmd.Process.Signal(signal)
	defer time.AfterFunc(stopTimeMax, func() { p.cmd.Process.Kill() }).Stop()
	<-p.done
	return p.cmd.ProcessState
}

// Proxy says where a gRPC proxy listens, as host:port, and which members it serves.
type Proxy struct {
	Address   string
	Endpoints []string
}

// Start runs the proxy with a program of Quorate or etcd. Its clients wait until it listens.
func (p Proxy) Start(log, program string) (*Process, error) {
	return Start(log, program, "grpc-proxy", "start", "--listen-addr="+p.Address, "--endpoints="+strings.Join(p.Endpoints, ","))
}
