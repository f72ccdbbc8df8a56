language: typescript
app: node scripts/run-example.mjs overview
