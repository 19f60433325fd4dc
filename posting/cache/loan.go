package cache

// Lend lowers the limit of the cache by the given number of bytes, so that the caller may use this memory. A negative number returns
// memory. The cache always keeps a quarter of its limit; Lent returns the result.
func (c *Cache) Lend(bytes int64) {
	for {
		lent := c.lent.Load()
		if c.lent.CompareAndSwap(lent, max(0, min(lent+bytes, c.maxBytes/4*3))) {
			break
		}
	}
	c.shrink()
}

// Lent returns the number of bytes that the cache has lent.
func (c *Cache) Lent() int64 { return c.lent.Load() }

// IsFull reports whether the cache is so near its limit that further lists soon evict others.
func (c *Cache) IsFull() bool { return c.bytes.Load() >= c.limit()/8*7 }

func (c *Cache) limit() int64 { return c.maxBytes - c.lent.Load() }
