"""Does with the official Python client what JsonPartner.java does."""
import enum
import logging
import sys

import pulsar
from pulsar.schema import Array, Boolean, Bytes, CustomEnum, Double, Integer, JsonSchema, Long, Map, Record, String

AT = "2026-01-02T03:04:05.678Z"
BIG = 9007199254740993


class Line(Record):
    sku = String()


class Plain(Record):
    id = String()
    big = Long()
    count = Integer()
    price = Double()
    gift = Boolean()
    at = String()
    raw = Bytes()
    lines = Array(Line())
    labels = Map(String())
    note = String()


class State(enum.Enum):
    OPEN = 1
    PAID = 2


class Required(Record):
    id = String(required=True)
    price = Double(required=True)
    state = CustomEnum(State)


class Flat(Record):
    type = String()
    id = String()
    at = String()
    cents = Long()


SAMPLES = [
    Plain(id="a", big=BIG, count=3, price=1.5, gift=True, at=AT, raw=b"test", lines=[Line(sku="b")], labels={"k": "v"}),
    Required(id="a", price=1.5, state=State.PAID),
    Flat(type="placed", id="a", at=AT),
    Flat(type="paid", id="a", cents=BIG),
]
logging.disable()
client = pulsar.Client(sys.argv[1], logger=logging.getLogger())
consumers = []


def run(command, name, topic):
    samples = [sample for sample in SAMPLES if type(sample).__name__ == name]
    schema = JsonSchema(type(samples[0]))
    if command == "definition":
        return schema.schema_info().schema()
    if command == "send":
        producer = client.create_producer(topic, schema=schema)
        for sample in samples:
            producer.send(sample)
        producer.close()
        return ""
    if command == "subscribe":
        if consumers:
            consumers.pop().close()
        consumers.append(client.subscribe(topic, "theirs", initial_position=pulsar.InitialPosition.Earliest, schema=schema))
        return ""
    values = samples if command == "samples" else [consumers[0].receive(20000).value() for _ in samples]
    return " ".join(schema.encode(value).decode() for value in values)


for line in sys.stdin:
    try:
        print("ok", run(*line.split()).replace("\n", ""), flush=True)
    except Exception as error:
        print("error", repr(error), flush=True)
client.close()
