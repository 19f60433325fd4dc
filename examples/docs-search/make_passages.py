"""Writes docs.rdf.gz: passages of Dragg's guides with their embeddings and topics. README.md has the commands."""

import gzip
import json
import re
from pathlib import Path

import numpy as np
import onnxruntime
from huggingface_hub import hf_hub_download
from tokenizers import Tokenizer

HERE = Path(__file__).resolve().parent
PAGES = """adapters backup changes clients cluster console dql from-dgraph graphql import install limits mcp monitoring
schema-and-mutations search security sites""".split()
TOPICS = """alpha, backup, certificate, checkpoint, conflict, encryption, export, facet, feed, follower, graphql, index, kafka,
kubernetes, leader, learner, memory, move, mutation, namespace, password, postgresql, quorum, replica, restore, schema, site,
snapshot, tablet, token, transaction, upgrade, upsert, vector, zero""".replace(",", " ").split()
MODEL = "Xenova/all-MiniLM-L6-v2"


def passages(page):
    """Yields the title and text of each passage. A passage consists of the paragraphs of one section, up to about 500 characters."""
    markdown = (HERE / "../../docs" / f"{page}.md").read_text()
    markdown = re.sub(r"(?ms)^ *```.*?^ *```$|^\|[^\n]*$", "", markdown)  # code and tables
    markdown = re.sub(r"\[([^\]]*)\]\([^)]*\)", r"\1", markdown).replace("**", "")
    for title, body in re.findall(r"(?ms)^#+ ([^\n]*)\n(.*?)(?=^#+ |\Z)", markdown):
        text = ""
        for paragraph in body.split("\n\n"):
            text = " ".join((text + " " + paragraph).split())
            if len(text) >= 500:
                yield title, text
                text = ""
        if len(text) >= 150:
            yield title, text


def main():
    tokenizer = Tokenizer.from_file(hf_hub_download(MODEL, "tokenizer.json"))
    tokenizer.no_padding()
    tokenizer.enable_truncation(256)
    model = onnxruntime.InferenceSession(hf_hub_download(MODEL, "onnx/model.onnx"))

    def embed(text):
        ids = np.array([tokenizer.encode(text).ids])
        tokens = model.run(None, {"input_ids": ids, "attention_mask": np.ones_like(ids), "token_type_ids": np.zeros_like(ids)})[0][0]
        mean = tokens.mean(axis=0)
        return [round(float(x), 3) for x in mean / np.linalg.norm(mean)]

    lines = []

    def add(node, kind, **values):
        for predicate, value in {"dgraph.type": kind, **values}.items():
            lines.append(f"_:{node} <{predicate}> {json.dumps(value, ensure_ascii=False)} .\n")

    for topic in TOPICS:
        add(f"topic-{topic}", "Topic", name=topic)
    for page in PAGES:
        add(f"source-{page}", "Source", name=f"docs/{page}.md")
        for i, (title, text) in enumerate(passages(page)):
            node = f"{page}-{i}"
            add(node, "Passage", title=title, text=text, embedding=json.dumps(embed(f"{title}. {text}"), separators=(",", ":")))
            lines.append(f"_:{node} <source> _:source-{page} .\n")
            lines.extend(f"_:{node} <topic> _:topic-{t} .\n" for t in TOPICS if re.search(rf"(?i)\b{t}(e?s)?\b", text))
    (HERE / "docs.rdf.gz").write_bytes(gzip.compress("".join(lines).encode(), mtime=0))


if __name__ == "__main__":
    main()
