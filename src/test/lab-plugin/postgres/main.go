// A database plugin that creates users in a real PostgreSQL.
package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/hashicorp/vault/sdk/database/dbplugin/v5"
	"github.com/hashicorp/vault/sdk/logical"
	"github.com/jackc/pgconn"
)

// Version is set at build. Versions that end in "-broken" start, but can't connect.
var Version string

type postgres struct{ url string }

func (p *postgres) run(ctx context.Context, sql string) error {
	if strings.HasSuffix(Version, "-broken") {
		return fmt.Errorf("%s has no driver", Version)
	}
	c, err := pgconn.Connect(ctx, p.url)
	if err != nil {
		return err
	}
	defer c.Close(ctx)
	return c.Exec(ctx, sql).Close()
}

func (p *postgres) Initialize(ctx context.Context, r dbplugin.InitializeRequest) (dbplugin.InitializeResponse, error) {
	p.url, _ = r.Config["connection_url"].(string)
	if r.VerifyConnection {
		if err := p.run(ctx, "SELECT 1"); err != nil {
			return dbplugin.InitializeResponse{}, fmt.Errorf("error verifying connection: %w", err)
		}
	}
	return dbplugin.InitializeResponse{Config: r.Config}, nil
}

func (p *postgres) NewUser(ctx context.Context, _ dbplugin.NewUserRequest) (dbplugin.NewUserResponse, error) {
	name := fmt.Sprintf("lab_%d", time.Now().UnixNano())
	return dbplugin.NewUserResponse{Username: name}, p.run(ctx, "CREATE ROLE "+name)
}

func (*postgres) UpdateUser(context.Context, dbplugin.UpdateUserRequest) (dbplugin.UpdateUserResponse, error) {
	return dbplugin.UpdateUserResponse{}, nil
}

func (*postgres) DeleteUser(context.Context, dbplugin.DeleteUserRequest) (dbplugin.DeleteUserResponse, error) {
	return dbplugin.DeleteUserResponse{}, nil
}

func (*postgres) Type() (string, error) { return "lab-postgres", nil }

func (*postgres) Close() error { return nil }

func (*postgres) PluginVersion() logical.PluginVersion {
	return logical.PluginVersion{Version: Version}
}

func main() {
	dbplugin.ServeMultiplex(func() (any, error) { return &postgres{}, nil })
}
