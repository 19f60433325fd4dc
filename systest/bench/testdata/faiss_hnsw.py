"""Searches the vectors of BenchmarkVectors with the HNSW index of FAISS.

The input is a vectorJob of vectors_test.go. The script raises the number of candidates from 128 until it finds the wanted share of the
neighbors, or has 2,048 candidates. It prints a list with a faissRun for each number.
"""

import json
import statistics
import sys
import time

import faiss
import numpy

job = json.load(sys.stdin)
queries = numpy.array(job["Queries"], "f4")
index = faiss.IndexHNSWFlat(queries.shape[1], 16, faiss.METRIC_INNER_PRODUCT)
index.add(numpy.memmap(job["File"], "<f4", "r").reshape(-1, queries.shape[1]))
faiss.omp_set_num_threads(1)  # one search uses one thread; others would only add overhead
runs = []
for candidates in 128, 160, 200, 256, 320, 400, 512, 640, 800, 1024, 1448, 2048:
    index.hnsw.efSearch = candidates
    times, found = [], []
    for query in queries:
        began = time.perf_counter()
        _, positions = index.search(query[None], 10)
        times.append(time.perf_counter() - began)
        found.append(set(positions[0].tolist()))
    share = sum(len(got & set(want)) for got, want in zip(found, job["Nearest"])) / (10 * len(job["Nearest"]))
    runs.append({"Candidates": candidates, "MS": 1000 * statistics.median(times), "Found": share})
    if share >= job["Wanted"]:
        break
print(json.dumps(runs))
