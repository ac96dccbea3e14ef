// Gets one reply, and dies by SIGKILL in the middle of the next answer. The arguments are a service URL and a namespace.
import { ClientPulsar } from "@pulsewire/client/nestjs";
import { lastValueFrom } from "rxjs";

const [serviceUrl = "", namespace = ""] = process.argv.slice(2);
const caller = new ClientPulsar({ client: { serviceUrl }, namespace, replyTopic: "replies" });
console.log(await lastValueFrom(caller.send("echo", "alive")));
caller.send("slow", 1).subscribe(() => process.kill(process.pid, "SIGKILL"));
