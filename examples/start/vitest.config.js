// Without this file, vitest would use the settings of the repository around this folder.
export default {};
