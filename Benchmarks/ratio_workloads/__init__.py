"""The workloads of ratios.py. Each writes its input, and knows the right result without asking Quorum."""
