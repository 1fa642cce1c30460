#!/usr/bin/env bash
# Moodle's VPL runs this for "Run", and then the vpl_execution that it leaves: the report as text, no grade.
cat >vpl_execution <<'END' || exit 4
#!/usr/bin/env bash
@submission@
"$kit/grade.sh" "$out/submission" "$out/grade" --unsafe
END
chmod +x vpl_execution || exit 4
