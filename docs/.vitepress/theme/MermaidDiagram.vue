<script setup lang="ts">
import { useData } from "vitepress";
import { onMounted, ref, useId, watch } from "vue";
import { loadMermaid } from "./mermaid.ts";

const props = defineProps<{ code: string }>();
const { isDark } = useData();
const id = `diagram${useId().replaceAll(/\W/g, "")}`;
const svg = ref("");

async function draw(): Promise<void> {
  const mermaid = await loadMermaid();
  mermaid.initialize({ startOnLoad: false, theme: isDark.value ? "dark" : "neutral" });
  svg.value = (await mermaid.render(id, decodeURIComponent(props.code))).svg;
}

onMounted(draw);
watch(isDark, draw);
</script>

<template>
  <div class="diagram" v-html="svg" />
</template>

<style scoped>
.diagram {
  margin: 16px 0;
  overflow-x: auto;
  text-align: center;
}

/* The labels were measured with this height, and the page's own would cut them off. */
.diagram :deep(p) {
  line-height: 1.5;
}
</style>
