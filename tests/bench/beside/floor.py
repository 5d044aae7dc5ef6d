"""The floor: what a publish cannot do without, and nothing else (floor.c)."""

import subprocess


class Floor:
    """Two processes without a store."""

    title = "the floor"
    packages = {}
    settings = ("one hash, one signature and one sync at the source, ZeroMQ with CURVE, and the "
                "same at the replica; nothing is stored that could be looked up")
    missing = {"fresh": "has no store", "changed": "has no store", "busy": "has no store",
               "search": "has no store", "size": "has no store",
               "visible_written_kb": "has no store", "unsynced": "always waits for the disk"}

    def __init__(self, place):
        self.folder = place.path

    def version(self):
        """It has none of its own."""
        return "of a publish"

    def measure(self, offers):
        """The two figures that it has."""
        command = [offers.pair.with_name("fedcat-floor"), self.folder, str(offers.published)]
        numbers = subprocess.run(command, capture_output=True, text=True, check=True).stdout.split()
        return {"visible_median_ms": float(numbers[0]), "visible_p99_ms": float(numbers[1])}
