package main

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"time"
)

// damage overwrites four bytes in the database of a follower, then in that of the leader, and waits for each repair. Only for Quorate.
func (c *cluster) damage(back func(*member)) {
	for round := range 2 {
		leader, m := c.roles()
		if round == 1 {
			m = leader
		}
		client, path := c.dial(m), c.database(m)
		value := strings.Repeat(fmt.Sprintf("to be damaged %d ", round), 600)
		must(client.Put(bg, "/damaged", value))
		time.Sleep(2 * time.Second)
		os.Remove(path + ".damaged")
		content, file := must(os.ReadFile(path)), must(os.OpenFile(path, os.O_WRONLY, 0))
		for at := bytes.Index(content, []byte(value)); at >= 0; at = bytes.Index(content, []byte(value)) {
			content[at] = 0
			must(file.WriteAt([]byte("XXXX"), int64(at+100)))
		}
		file.Close()
		c.survive(m, func() {
			since := time.Now()
			// The scrub would take minutes to get there. A snapshot checks every page first.
			if snapshot, err := client.SnapshotWithVersion(bg); err == nil {
				snapshot.Snapshot.Close()
				panic("a damaged member sends a snapshot")
			}
			for _, err := os.Stat(path + ".damaged"); err != nil; _, err = os.Stat(path + ".damaged") {
				if time.Since(since) > 10*time.Minute {
					panic("a member is not repaired after ten minutes")
				}
				time.Sleep(100 * time.Millisecond)
			}
			back(m)
			seen.add("repair", since, nil)
		})
		client.Close()
	}
}
