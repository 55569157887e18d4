// Writes the next invoice while it holds the lock "invoices".
package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	_ "github.com/lib/pq"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const upsert = `INSERT INTO quorate_fence (name, token) VALUES ($1, $2)
	ON CONFLICT (name) DO UPDATE SET token = excluded.token WHERE quorate_fence.token `

type grant struct {
	Token, Lineage int64
	Fence          string
}

func main() {
	if err := run(context.Background()); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context) error {
	ttl, err := strconv.Atoi(os.Getenv("LOCK_TTL"))
	if err != nil {
		return fmt.Errorf("LOCK_TTL: %w", err)
	}
	etcd, err := clientv3.NewFromURLs(strings.Split(os.Getenv("ETCDCTL_ENDPOINTS"), ","))
	if err != nil {
		return err
	}
	defer etcd.Close()
	session, err := concurrency.NewSession(etcd, concurrency.WithTTL(ttl))
	if err != nil {
		return err
	}
	defer session.Close() // revokes the lease, which releases the lock

	// The client reconnects by itself while it waits, but does not retry joining the queue.
	mutex := concurrency.NewMutex(session, "invoices")
	for err := mutex.Lock(ctx); err != nil; err = mutex.Lock(ctx) {
		log.Print(err)
		select {
		case <-session.Done():
			return err
		case <-time.After(time.Second):
		}
	}
	response, err := etcd.Get(ctx, "quorate/token/"+mutex.Key())
	if err != nil {
		return err
	}
	if len(response.Kvs) == 0 {
		return concurrency.ErrSessionExpired
	}
	var held grant
	if err := json.Unmarshal(response.Kvs[0].Value, &held); err != nil {
		return err
	}
	return writeInvoice(held)
}

func writeInvoice(held grant) error {
	db, err := sql.Open("postgres", os.Getenv("DATABASE_URL"))
	if err != nil {
		return err
	}
	defer db.Close()
	tx, err := db.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()
	if err := fence(tx, "= excluded.token", held.Fence+".id", held.Lineage); err != nil {
		return err
	}
	if err := fence(tx, "<= excluded.token", held.Fence, held.Token); err != nil {
		return err
	}
	var number int
	if err := tx.QueryRow("SELECT count(*) + 1 FROM invoices").Scan(&number); err != nil {
		return err
	}
	if _, err := tx.Exec("INSERT INTO invoices VALUES ($1, $2)", number, held.Token); err != nil {
		return err
	}
	return tx.Commit()
}

func fence(tx *sql.Tx, condition, name string, value int64) error {
	result, err := tx.Exec(upsert+condition, name, value)
	if err != nil {
		return err
	}
	if rows, _ := result.RowsAffected(); rows != 1 {
		return fmt.Errorf("the fence %s rejected %d", name, value)
	}
	return nil
}
