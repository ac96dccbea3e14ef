import { isOff, isSecuritySetting } from "../settings/security-settings.ts";

/** Returns the variables without a prefix that give a security setting a value, with that value. */
export function securityVariables(env: NodeJS.ProcessEnv): [name: string, value: string][] {
  return Object.entries(env).flatMap(([name, value = ""]) =>
    isSecuritySetting(name) && !isOff(value.trim()) ? [[name, value.trim()]] : [],
  );
}
