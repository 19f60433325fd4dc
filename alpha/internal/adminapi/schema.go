package adminapi

import (
	gql "dragg/graphql"
)

// getSchema returns the uploaded schema.
func (c *call) getSchema() (any, error) {
	start, err := c.Txns.NewSnapshot(c.ctx, c.identity)
	if err != nil {
		return nil, err
	}
	if start.User != nil {
		if err := start.User.RequireGuardian(); err != nil {
			return nil, err
		}
	}
	api := c.Schemas.API(start)
	if api == nil {
		return nil, nil
	}
	return schemaObject(api), nil
}

func schemaObject(api *gql.API) object {
	return object{"id": "schema", "schema": api.Model.Text, "generatedSchema": func(arguments) any { return api.SDL() }}
}

// updateSchema uploads a schema.
func (c *call) updateSchema(args arguments) (any, error) {
	text := args.input().nested("set").text("schema")
	if err := c.Schemas.Upload(c.ctx, c.identity, text); err != nil {
		return nil, err
	}
	api, errs := gql.Load(text)
	if len(errs) > 0 {
		return nil, errs
	}
	return object{"gqlSchema": schemaObject(api)}, nil
}
