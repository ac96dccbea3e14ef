import { trips } from "../../trip.js";

export const POST = async () => Response.json(await trips());
