package main

import (
	"context"
	"errors"

	"github.com/hashicorp/vault/sdk/database/dbplugin/v5"
)

// database connects to nothing. It fails to connect if the control file says so.
type database struct{}

func (database) Initialize(_ context.Context, r dbplugin.InitializeRequest) (dbplugin.InitializeResponse, error) {
	if fail := steered().FactoryFail; fail != "" {
		return dbplugin.InitializeResponse{}, errors.New(fail)
	}
	return dbplugin.InitializeResponse{Config: r.Config}, nil
}

func (database) NewUser(_ context.Context, r dbplugin.NewUserRequest) (dbplugin.NewUserResponse, error) {
	return dbplugin.NewUserResponse{Username: r.UsernameConfig.RoleName}, nil
}

func (database) UpdateUser(context.Context, dbplugin.UpdateUserRequest) (dbplugin.UpdateUserResponse, error) {
	return dbplugin.UpdateUserResponse{}, nil
}

func (database) DeleteUser(context.Context, dbplugin.DeleteUserRequest) (dbplugin.DeleteUserResponse, error) {
	return dbplugin.DeleteUserResponse{}, nil
}

func (database) Type() (string, error) { return "lab", nil }

func (database) Close() error { return nil }

func serveDatabase() {
	dbplugin.ServeMultiplex(func() (any, error) { return database{}, nil })
}
