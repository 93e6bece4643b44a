"""The rule that turns a load into cores. sizes.py makes it from its measurements."""

import dataclasses
import itertools
from collections.abc import Iterable

STANDARD = "standard"
LEAST_CORES_A_MESSAGE = 1e-5  # Noise must not make a message free, or the rule could not be inverted.


@dataclasses.dataclass(frozen=True)
class Curve:
    """Straight lines through rising points. The last line goes on beyond its point."""

    points: list[tuple[float, float]]

    def slopes(self) -> list[float]:
        return [(y1 - y0) / (x1 - x0) for (x0, y0), (x1, y1) in itertools.pairwise(self.points)]

    def at(self, x: float) -> float:
        index = sum(x > inner for inner, _ in self.points[1:-1])
        return self.points[index][1] + self.slopes()[index] * (x - self.points[index][0])

    def inverse(self) -> "Curve":
        return Curve([(y, x) for x, y in self.points])


def rising(start: float, measured: Iterable[tuple[float, float]], least_slope: float) -> Curve:
    points = [(0.0, start)]
    for x, y in sorted(measured):
        if x > points[-1][0]:
            points.append((x, max(y, points[-1][1] + least_slope * (x - points[-1][0]))))
    if len(points) < 2:
        raise ValueError("no message was carried")
    return Curve(points)


class SizingRule:
    """A standard message costs less the more there are, because they share log entries.

    All kinds of messages share those entries, so each kind is converted to standard messages before the cost is looked up.
    """

    def __init__(self, idle_cores: float, measured: dict[str, list[tuple[float, float]]]) -> None:
        """`measured` has pairs of a rate and the cluster's cores, by kind."""
        self.cores = rising(idle_cores, measured.get(STANDARD, []), LEAST_CORES_A_MESSAGE)
        rate_of = self.cores.inverse().at
        self.as_standard = {
            kind: rising(0, [(rate, rate_of(cores)) for rate, cores in points], 0) for kind, points in measured.items() if kind != STANDARD
        }

    def predict(self, rates: dict[str, float]) -> float:
        """The cores of the whole cluster for these rates, by kind."""
        if unknown := rates.keys() - self.as_standard.keys() - {STANDARD}:
            raise ValueError(f"not measured: {', '.join(unknown)}")
        return self.cores.at(sum(rate if kind == STANDARD else self.as_standard[kind].at(rate) for kind, rate in rates.items()))
