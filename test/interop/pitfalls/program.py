"""A program with each pitfall, and its corrected form. Usage: program.py SERVICE_URL ADMIN_URL wrong|right"""
import json
import sys
import urllib.request
from datetime import timedelta

import pulsar
from pulsar import BatchingType, ConsumerType, InitialPosition

service_url, admin_url, form = sys.argv[1:]
right = form == "right"
WAIT_MS = 60_000


def connect():
    return pulsar.Client(service_url, logger=pulsar.ConsoleLogger(pulsar.LoggerLevel.Error))


def admin(method, path, body):
    headers = {"Content-Type": "application/json"}
    request = urllib.request.Request(f"{admin_url}/admin/v2/{path}", json.dumps(body).encode(), headers, method=method)
    urllib.request.urlopen(request).close()


def consume(consumer, count):
    for _ in range(count):
        consumer.acknowledge(consumer.receive(WAIT_MS))
    consumer.close()


def mixed_key_batch(topic):
    consumer = client.subscribe(topic, "s", consumer_type=ConsumerType.KeyShared)
    producer = client.create_producer(
        topic,
        batching_enabled=True,
        batching_max_publish_delay_ms=WAIT_MS,
        batching_type=BatchingType.KeyBased if right else BatchingType.Default,
        compression_type=pulsar.CompressionType.LZ4,
    )
    for i in range(12):
        producer.send_async(b"x", None, partition_key=f"key-{i % 3}")
    producer.flush()
    consume(consumer, 12)


def delay_ignored(topic):
    consumer = client.subscribe(topic, "s", consumer_type=ConsumerType.Shared if right else ConsumerType.Exclusive)
    producer = client.create_producer(topic)
    producer.send(b"later", deliver_after=timedelta(hours=1))
    producer.send(b"now")
    consume(consumer, 1 if right else 2)


def dead_letters_not_kept(topic):
    policy = pulsar.ConsumerDeadLetterPolicy(1, f"{topic}-failed", "kept" if right else None)
    reader = client.create_reader(f"{topic}-failed", pulsar.MessageId.earliest)
    consumer = client.subscribe(
        topic, "s", consumer_type=ConsumerType.Shared, dead_letter_policy=policy, negative_ack_redelivery_delay_ms=100
    )
    client.create_producer(topic).send(b"bad")
    for _ in range(2):
        consumer.negative_acknowledge(consumer.receive(WAIT_MS))
    reader.read_next(WAIT_MS)


def deduplication_off(topic):
    if right:
        admin("PUT", "namespaces/public/once", {})
        admin("POST", "namespaces/public/once/deduplication", True)
        topic = f"persistent://public/once/{topic}"
    for rows in (range(0, 3), range(2, 5)):
        producer = client.create_producer(topic, producer_name="outbox")
        for row in rows:
            producer.send(f"row {row}".encode(), sequence_id=row)
        producer.close()


def restarted_sequence_ids(topic):
    admin("PUT", "namespaces/public/restarts", {})
    admin("POST", "namespaces/public/restarts/deduplication", True)
    for run in range(2):
        name = None if right else "checkout"
        producer = client.create_producer(f"persistent://public/restarts/{topic}", producer_name=name)
        for order in range(3):
            producer.send(f"order {run}.{order}".encode(), sequence_id=order)
        producer.close()


def key_in_two_partitions(topic):
    admin("PUT", f"persistent/public/default/{topic}/partitions", 4)
    for router in (None, None if right else lambda message, partitions: len(message.partition_key()) % partitions):
        producer = client.create_producer(topic, message_router=router)
        for i in range(20):
            producer.send(b"x", partition_key=f"key-{i}")
        producer.close()


def missed_before_subscription(topic):
    producer = client.create_producer(topic)
    producer.send(b"early")
    consumer = client.subscribe(topic, "s", initial_position=InitialPosition.Earliest if right else InitialPosition.Latest)
    producer.send(b"late")
    consume(consumer, 2 if right else 1)


def never_acknowledged(topic):
    consumer = client.subscribe(topic, "s")
    producer = client.create_producer(topic)
    for _ in range(3):
        producer.send(b"x")
        message = consumer.receive(WAIT_MS)
        if right:
            consumer.acknowledge(message)
    consumer.close()


def producer_per_message(topic):
    shared = client.create_producer(topic) if right else None
    for _ in range(25):
        if right:
            shared.send(b"x")
        else:
            own = connect()
            own.create_producer(topic).send(b"x")
            own.close()


client = connect()
for case in (
    mixed_key_batch,
    delay_ignored,
    dead_letters_not_kept,
    deduplication_off,
    restarted_sequence_ids,
    key_in_two_partitions,
    missed_before_subscription,
    never_acknowledged,
    producer_per_message,
):
    case(case.__name__.replace("_", "-"))
client.close()
