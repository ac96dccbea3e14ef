import { trips } from "../../trip.js";

export default defineEventHandler(trips);
