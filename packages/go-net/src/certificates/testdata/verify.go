// Reads a JSON array of chains, and prints for each why Go refuses it, or an empty string.
package main

import (
	"crypto/x509"
	"encoding/json"
	"os"
)

type chain struct {
	Presented, Trusted [][]byte
	// Empty for a client.
	Host string
}

func verify(c chain) error {
	options := x509.VerifyOptions{DNSName: c.Host, Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool()}
	if c.Host == "" {
		options.KeyUsages = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}
	}
	for _, der := range c.Trusted {
		if root, err := x509.ParseCertificate(der); err == nil {
			options.Roots.AddCert(root)
		}
	}
	var leaf *x509.Certificate
	for _, der := range c.Presented {
		certificate, err := x509.ParseCertificate(der)
		if err != nil {
			return err
		}
		if leaf == nil {
			leaf = certificate
		} else {
			options.Intermediates.AddCert(certificate)
		}
	}
	_, err := leaf.Verify(options)
	return err
}

func main() {
	var chains []chain
	if err := json.NewDecoder(os.Stdin).Decode(&chains); err != nil {
		panic(err)
	}
	refusals := make([]string, len(chains))
	for index, c := range chains {
		if err := verify(c); err != nil {
			refusals[index] = err.Error()
		}
	}
	json.NewEncoder(os.Stdout).Encode(refusals)
}
