"""Computes the vectors of texts with the model all-MiniLM-L6-v2, which the first call downloads from Hugging Face."""

from functools import cache

import numpy as np
import onnxruntime
from huggingface_hub import hf_hub_download
from tokenizers import Tokenizer

MODEL = "Xenova/all-MiniLM-L6-v2"
DIMENSIONS = 384


@cache
def load_model():
    tokenizer = Tokenizer.from_file(hf_hub_download(MODEL, "tokenizer.json"))
    tokenizer.padding = None
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = 1  # further threads spin, and take the processors from the database
    return tokenizer.compile(), onnxruntime.InferenceSession(hf_hub_download(MODEL, "onnx/model.onnx"), options)


def embed(text):
    """Returns a vector of the length 1. Texts with similar meanings have similar vectors."""
    tokenizer, model = load_model()
    ids = np.array([tokenizer.encode(text).ids])
    tokens = model.run(None, {"input_ids": ids, "attention_mask": np.ones_like(ids), "token_type_ids": np.zeros_like(ids)})[0][0]
    mean = tokens.mean(axis=0)
    return (mean / np.linalg.norm(mean)).tolist()
