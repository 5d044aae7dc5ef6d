"""A PostgreSQL client: libpq through ctypes, which works with any Python and costs microseconds."""

import ctypes
from collections.abc import Iterable
from ctypes import POINTER, c_char_p, c_int, c_void_p
from functools import cache

CONNECTION_OK = 0
COMMAND_OK, TUPLES_OK, COPY_IN = 1, 2, 4
PROTOTYPES = {  # the result, then the parameters
    "PQconnectdb": (c_void_p, c_char_p),
    "PQstatus": (c_int, c_void_p),
    "PQerrorMessage": (c_char_p, c_void_p),
    "PQfinish": (None, c_void_p),
    "PQexec": (c_void_p, c_void_p, c_char_p),
    "PQexecPrepared": (c_void_p, c_void_p, c_char_p, c_int, POINTER(c_char_p), c_void_p, c_void_p,
                       c_int),
    "PQputCopyData": (c_int, c_void_p, c_char_p, c_int),
    "PQputCopyEnd": (c_int, c_void_p, c_char_p),
    "PQgetResult": (c_void_p, c_void_p),
    "PQresultStatus": (c_int, c_void_p),
    "PQntuples": (c_int, c_void_p),
    "PQgetvalue": (c_char_p, c_void_p, c_int, c_int),
    "PQclear": (None, c_void_p)}


@cache
def library() -> ctypes.CDLL:
    """Loaded on first use, because the benchmark may have to install it first."""
    pq = ctypes.CDLL("libpq.so.5")
    for name, (result, *parameters) in PROTOTYPES.items():
        function = getattr(pq, name)
        function.restype, function.argtypes = result, parameters
    return pq


class Client:
    """One connection. A statement returns the first value of its first row, or no bytes."""

    def __init__(self, address: str) -> None:
        self.pq = library()
        self.address = address.encode()
        self.connection = None

    def connect(self) -> bool:
        """Whether the server accepted a new connection, which replaces the last one."""
        self.close()
        self.connection = self.pq.PQconnectdb(self.address)
        return self.pq.PQstatus(self.connection) == CONNECTION_OK

    def close(self) -> None:
        """Does nothing without a connection."""
        self.pq.PQfinish(self.connection)
        self.connection = None

    def value(self, result: int) -> bytes:
        """Frees the result, and raises the error of a failed statement."""
        try:
            if self.pq.PQresultStatus(result) not in (COMMAND_OK, TUPLES_OK, COPY_IN):
                raise RuntimeError(
                    f"PostgreSQL: {self.pq.PQerrorMessage(self.connection).decode().strip()}")
            return self.pq.PQgetvalue(result, 0, 0) if self.pq.PQntuples(result) else b""
        finally:
            self.pq.PQclear(result)

    def __call__(self, sql: str) -> bytes:
        return self.value(self.pq.PQexec(self.connection, sql.encode()))

    def execute(self, name: str, *values: bytes) -> bytes:
        """Runs a prepared statement."""
        return self.value(self.pq.PQexecPrepared(
            self.connection, name.encode(), len(values), (c_char_p * len(values))(*values),
            None, None, 0))

    def copy(self, table: str, rows: Iterable[tuple[bytes, ...]]) -> None:
        """Loads rows whose values have no tabs or line breaks."""
        self(f"COPY {table} FROM STDIN")
        for row in rows:
            line = b"\t".join(row).replace(b"\\", b"\\\\") + b"\n"
            if self.pq.PQputCopyData(self.connection, line, len(line)) != 1:
                break  # the result has the error
        self.pq.PQputCopyEnd(self.connection, None)
        while result := self.pq.PQgetResult(self.connection):
            self.value(result)
