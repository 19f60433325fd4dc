package cli

// Default ports. The value of --port-offset is added to each of them.
const (
	AlphaGRPCPort = 9080
	AlphaHTTPPort = 8080
	AlphaBoltPort = 7687
	AlphaNodePort = 7080
	ZeroHTTPPort  = 6080
	ZeroNodePort  = 5080
)
