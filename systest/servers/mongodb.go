package servers

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/mongo"
	"go.mongodb.org/mongo-driver/v2/mongo/options"

	"dragg/internal/await"
	"dragg/internal/ports"
)

// MongoDB is a running MongoDB server, the only member of a replica set.
type MongoDB struct {
	URL string
	DB  *mongo.Database

	t      *testing.T
	args   []string
	server *exec.Cmd
}

// StartMongoDB starts a server with the empty database shop. If MongoDB is not installed, it skips the test, or fails it in CI.
func StartMongoDB(t *testing.T, flags ...string) *MongoDB {
	t.Helper()
	program := Program(t, "mongodb", "mongod", "mongod")
	port := ports.One(t)
	address := fmt.Sprint("127.0.0.1:", port)
	dir := t.TempDir()
	m := &MongoDB{t: t, URL: "mongodb://" + address + "/shop", args: []string{
		program, "--replSet", "rs", "--port", fmt.Sprint(port), "--bind_ip", "127.0.0.1", "--dbpath", dir, "--logpath", filepath.Join(dir, "log"),
		"--logappend", "--unixSocketPrefix", dir, "--wiredTigerCacheSizeGB", "0.25",
	}}
	m.args = append(m.args, flags...)
	m.Start()
	t.Cleanup(m.Kill)
	ctx, stop := context.WithTimeout(context.Background(), await.Limit)
	defer stop()
	direct, err := mongo.Connect(options.Client().ApplyURI("mongodb://" + address).SetDirect(true))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = direct.Disconnect(ctx) }()
	members := bson.A{bson.D{{Key: "_id", Value: 0}, {Key: "host", Value: address}}}
	initiate := bson.D{{Key: "replSetInitiate", Value: bson.D{{Key: "_id", Value: "rs"}, {Key: "members", Value: members}}}}
	if err := direct.Database("admin").RunCommand(ctx, initiate).Err(); err != nil {
		t.Fatal(err)
	}
	client, err := mongo.Connect(options.Client().ApplyURI(m.URL))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx, stop := context.WithTimeout(context.Background(), time.Second)
		defer stop()
		_ = client.Disconnect(ctx)
	})
	m.DB = client.Database("shop")
	if err := client.Ping(ctx, nil); err != nil { // waits for the primary
		t.Fatal(err)
	}
	return m
}

// Start starts the server.
func (m *MongoDB) Start() {
	m.t.Helper()
	m.server = exec.Command(m.args[0], m.args[1:]...)
	if err := m.server.Start(); err != nil {
		m.t.Fatal(err)
	}
}

// Kill ends the server immediately.
func (m *MongoDB) Kill() {
	_ = m.server.Process.Kill()
	_ = m.server.Wait()
}

// Backup copies the directory of the server after it has killed it. restore puts the copy back in the same way.
func (m *MongoDB) Backup() (restore func()) {
	m.t.Helper()
	return backUp(m.t, m.args[slices.Index(m.args, "--dbpath")+1], m.Kill, func() {
		m.Start()
		await.Until(m.t, "a primary", func() error { return m.DB.Client().Ping(m.t.Context(), nil) })
	})
}
